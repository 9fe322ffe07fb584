package network.mycelium.containers.provider.command;

import static network.mycelium.node.command.ValueType.PATH;
import static network.mycelium.node.command.ValueType.TEXT;
import static network.mycelium.node.command.ValueType.parsedBy;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import network.mycelium.containers.ContainerImages;
import network.mycelium.containers.images.Image;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.ImageKeys;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.ValueType;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `container:` commands on this node's images, which it also serves to other members.
@Component(service = CommandGroup.class)
public final class ImageCommands implements CommandGroup {
    private static final ValueType IMAGE = parsedBy(network.mycelium.containers.images.model.Reference::parse);

    private final Engine engine;
    private final ContainerImages images;

    @Activate
    public ImageCommands(@Reference Engine engine, @Reference ContainerImages images) {
        this.images = images;
        this.engine = engine;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "container",
                        Command.named("images", "List the images on this node")
                                .access(Access.READ_ONLY)
                                .answers("[image, digest, used:time, kept]")
                                .runs(_ -> images()),
                        Command.named("import", "Import an image from a file")
                                .alias("load")
                                .argument("FILE", PATH, "An OCI layout or archive, or the output of `docker save`")
                                .argument("IMAGE", IMAGE, "The name and tag to give it")
                                .example("shop.tar shop:1")
                                .runs(this::load),
                        Command.named("pull", "Download an image from other nodes or its registry")
                                .argument("IMAGE", IMAGE, "The image to download")
                                .example("nginx:1.27")
                                .runs(this::pull),
                        Command.named("sign", "Sign an image with a publisher's key")
                                .argument("IMAGE", IMAGE, "The image to sign")
                                .requiredOption("--key FILE", PATH, "The private key, from `repo keygen`")
                                .requiredOption("--as ed25519:KEY", TEXT, "The public key that `repo keygen` printed")
                                .localOnly()
                                .example("shop:1 --key publisher.key --as ed25519:KEY")
                                .runs(this::sign),
                        Command.named("push", "Upload an image to a registry")
                                .argument("IMAGE", IMAGE, "The image to upload")
                                .argument("TARGET", IMAGE, "Its name and tag in the registry")
                                .localOnly()
                                .example("shop:1 registry.example/team/shop:1")
                                .runs(this::push),
                        Command.named("forget", "Remove an image tag from this node")
                                .alias("remove-image", "rmi")
                                .details("The image is deleted if no other tag refers to it.")
                                .argument("IMAGE", IMAGE, "The tag to remove")
                                .example("shop:1")
                                .runs(this::forget))
                .topic("Images");
    }

    private String load(Arguments a) throws Exception {
        String pinned = images.importFrom(a.file("FILE"), a.text("IMAGE"));
        // Other nodes trust only the tags of operators.
        return "Imported %s. Other nodes download it from this one. Run it with `container deploy --image %s`."
                .formatted(pinned, engine.isOperator() ? a.text("IMAGE") : pinned);
    }

    private String pull(Arguments a) throws Exception {
        var text = new StringBuilder();
        String pinned = images.pull(a.text("IMAGE"), warning -> text.append("Warning: %s\n".formatted(warning)));
        return text + "Pulled %s.".formatted(pinned);
    }

    private String sign(Arguments a) throws Exception {
        Image image = engine.images().find(reference(a, "IMAGE"));
        engine.images().sign(image, ImageKeys.read(a.file("--key"), a.text("--as")));
        return "Signed %s. The signature is distributed with the image.".formatted(a.text("IMAGE"));
    }

    private String push(Arguments a) throws Exception {
        engine.images().push(engine.images().find(reference(a, "IMAGE")), reference(a, "TARGET"));
        return "Pushed %s to %s.".formatted(a.text("IMAGE"), a.text("TARGET"));
    }

    private static network.mycelium.containers.images.model.Reference reference(Arguments a, String name) {
        return a.get(name, network.mycelium.containers.images.model.Reference.class);
    }

    private Table images() {
        Table table = Table.of("image", "digest", "used", "kept");
        for (ContainerImages.StoredImage image : images.list()) {
            table.row(
                    image.reference(),
                    image.digest(),
                    image.lastUsed(),
                    image.isPinned() ? "until it is forgotten" : "while there is room");
        }
        return table;
    }

    private String forget(Arguments a) throws IOException {
        if (!images.remove(a.text("IMAGE"))) {
            throw new IllegalArgumentException(
                    "This node has no image %s. See `container images`.".formatted(a.text("IMAGE")));
        }
        return "Removed %s from this node.".formatted(a.text("IMAGE"));
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return kind.equals("IMAGE")
                ? images.list().stream()
                        .map(ContainerImages.StoredImage::reference)
                        .toList()
                : List.of();
    }
}
