package network.mycelium.containers.provider.command;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import network.mycelium.component.ComponentManager;
import network.mycelium.containers.images.Image;
import network.mycelium.containers.images.Resolved;
import network.mycelium.containers.images.model.Platform;
import network.mycelium.containers.images.registry.Login;
import network.mycelium.containers.images.store.Named;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.ImageKeys;
import network.mycelium.containers.provider.image.ImportHold;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `container:` images of this node, which members get from it.
@Component(service = CommandGroup.class)
public final class ImageCommands implements CommandGroup {
    private final Engine engine;
    private final ComponentManager manager;

    @Activate
    public ImageCommands(@Reference Engine engine, @Reference ComponentManager manager) {
        this.manager = manager;
        this.engine = engine;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "container",
                        List.of(
                                Command.of("images", "", "Images that this node has", 0, 0),
                                Command.of(
                                        "import",
                                        "FILE IMAGE",
                                        "Take an image from an OCI layout or archive, or from `docker save`",
                                        2,
                                        2),
                                Command.of("pull", "IMAGE", "Fetch an image from members or its registry", 1, 1),
                                Command.of(
                                                "login",
                                                "REGISTRY [--user NAME] [--file FILE|-]",
                                                "Say who this node is to a registry, by the password in a file;"
                                                        + " without a user it is nobody again",
                                                1,
                                                1)
                                        .valued("--user", "--file"),
                                Command.of(
                                                "sign",
                                                "IMAGE --key FILE --as ed25519:KEY",
                                                "Sign an image as a publisher, so that nodes run it that ask for that",
                                                1,
                                                1)
                                        .valued("--key", "--as"),
                                Command.of("push", "IMAGE TARGET", "Give an image to a registry", 2, 2),
                                Command.of(
                                        "forget",
                                        "IMAGE",
                                        "Take an image's name away, and its room if no other has it",
                                        1,
                                        1)))
                .allow(Access.READ_ONLY, "images")
                .localOnly("import", "push", "sign", "login")
                .answers("[image, digest, used:time, kept]", "images");
    }

    @Override
    public Object run(String command, Arguments a, PrintStream out) throws Exception {
        return switch (command) {
            case "images" -> images();
            case "import" -> {
                Image image = engine.images().importFrom(a.path(0), reference(a, 1));
                ImportHold.take(manager);
                // Other nodes believe only the tags of operators.
                String pinned = image.reference().familiar();
                yield "%s is here, and members get it from this node. `container deploy --image %s` runs it."
                        .formatted(pinned, engine.isOperator() ? a.word(1) : pinned);
            }
            case "pull" -> {
                Resolved found = engine.images().renew(reference(a, 0), Platform.here());
                engine.images().unpack(found.image()).close();
                yield found.warning().map("Warning: %s\n"::formatted).orElse("")
                        + "%s is here.".formatted(found.image().reference().familiar());
            }
            case "login" -> login(a);
            case "sign" -> {
                if (!a.has("--key") || !a.has("--as")) {
                    throw new UsageException("Say which key, and its public half, as `repo keygen` gave them.");
                }
                Path key = a.path(a.option("--key", ""));
                engine.images()
                        .sign(
                                engine.images().find(reference(a, 0), Platform.here()),
                                ImageKeys.read(key, a.option("--as", "")));
                yield "%s is signed; the signature goes where the image goes.".formatted(a.word(0));
            }
            case "push" -> {
                engine.images().push(engine.images().find(reference(a, 0), Platform.here()), reference(a, 1));
                yield "%s is at %s.".formatted(a.word(0), a.word(1));
            }
            case "forget" -> forget(a);
            default -> throw new IllegalArgumentException("There is no command " + command);
        };
    }

    private static network.mycelium.containers.images.model.Reference reference(Arguments a, int word) {
        return a.word(word, network.mycelium.containers.images.model.Reference::parse);
    }

    private String login(Arguments a) throws IOException {
        String user = a.option("--user", "");
        if (user.isEmpty()) {
            engine.logins().set(a.word(0), Optional.empty());
            return "%s is asked without a login.".formatted(a.word(0));
        }
        if (user.contains(" ") || a.word(0).contains(" ")) {
            throw new UsageException("Neither a registry nor a user has a space in its name.");
        }
        // Typed, or in a file: nobody sees it in a list of processes.
        Login login = new Login(user, a.firstLineOf(a.option("--file", "-")));
        engine.logins().set(a.word(0), Optional.of(login));
        return "%s is asked as %s from now on.".formatted(a.word(0), user);
    }

    private Table images() {
        Table table = Table.of("image", "digest", "used", "kept");
        for (Named image : engine.images().store().all()) {
            table.row(
                    image.reference().familiar(),
                    image.image().digest(),
                    image.used(),
                    image.kept() ? "until it is forgotten" : "while there is room");
        }
        return table;
    }

    private String forget(Arguments a) throws IOException {
        if (!engine.images().store().remove(reference(a, 0))) {
            throw new IllegalArgumentException(
                    "This node has no image %s; `container images` shows those that it has.".formatted(a.word(0)));
        }
        engine.images().store().collect();
        return "%s is forgotten here.".formatted(a.word(0));
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return kind.equals("IMAGE")
                ? engine.images().store().all().stream()
                        .map(image -> image.reference().familiar())
                        .toList()
                : List.of();
    }
}
