package network.mycelium.ipfs.provider.names;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalLong;
import network.mycelium.files.AtomicFiles;
import network.mycelium.ipfs.replication.ipns.IpnsKey;
import network.mycelium.ipfs.replication.ipns.IpnsKeys;
import network.mycelium.ipfs.replication.ipns.IpnsName;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Confirmation;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.ValueType;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `ipfs key`.
@Component
public final class KeyCommands implements CommandGroup {
    private final IpnsKeys keys;

    @Activate
    public KeyCommands(@Reference IpfsNames names) {
        this.keys = names.names().keys();
    }

    @Override
    public CommandList commands() {
        Command key = Command.named("key", "Manage the private keys of IPNS names")
                .subcommand(Command.named("gen", "Create a key")
                        .argument("KEY", "A label for the key")
                        .option(
                                "--type TYPE",
                                ValueType.keyword("ed25519", "rsa").orElse("ed25519"),
                                "The algorithm")
                        .option("--size BITS", ValueType.integer(2_048, 8_192), "The size of an RSA key. Default: 2048")
                        .example("site")
                        .runs(this::generate))
                .subcommand(Command.named("list", "List the keys of this node")
                        .alias("ls")
                        .option("--removed", "List the removed keys instead")
                        .example("--removed")
                        .runs(a -> table(keys.list(a.has("--removed")))))
                .subcommand(Command.named("rename", "Change the label of a key, or restore a removed key")
                        .argument("KEY", "The current label")
                        .argument("NEW", "The new label")
                        .option("--force", "Remove a key that has the new label")
                        .example("site blog")
                        .runs(this::rename))
                .subcommand(Command.named("rm", "Remove a key")
                        .argument("KEY", "The label")
                        .option("--yes", Confirmation.YES_HELP)
                        .example("site")
                        .runs(this::remove))
                .subcommand(Command.named("import", "Add a key from a file")
                        .argument("KEY", "A label for the key")
                        .argument("FILE", ValueType.PATH, "The key as libp2p protobuf, or as PEM with PKCS #8")
                        .example("site site.key")
                        .runs(this::importKey))
                .subcommand(Command.named("export", "Write a private key to a file, unencrypted")
                        .argument("KEY", "The label")
                        .argument("FILE", ValueType.PATH, "The file to create")
                        .option("--pem", "Write PEM with PKCS #8 instead of libp2p protobuf")
                        .example("site site.key")
                        .runs(this::export))
                .localOnly()
                .build();
        return CommandList.of("ipfs", key).topic("Names and mutable files");
    }

    private static Table table(Map<String, IpnsKey> keys) {
        Table table = Table.of("key", "name");
        keys.forEach((label, key) -> table.row(label, key.name().toString()));
        return table;
    }

    private Object generate(Arguments a) throws IOException {
        OptionalLong bits = a.has("--size") ? OptionalLong.of(a.number("--size")) : OptionalLong.empty();
        return table(Map.of(a.text("KEY"), keys.generate(a.text("KEY"), a.text("--type"), bits)));
    }

    private Object rename(Arguments a) throws IOException {
        keys.rename(a.text("KEY"), a.text("NEW"), a.has("--force"));
        return table(Map.of(a.text("NEW"), keys.get(a.text("NEW"))));
    }

    private Object remove(Arguments a, PrintStream out) throws IOException, CommandException {
        String label = a.text("KEY");
        IpnsName name = keys.get(label).name();
        Confirmation.require(
                IpnsKeys.isRemoved(label)
                        ? "The key of %s is deleted permanently.".formatted(name)
                        : "Without the key %s, this node can neither publish nor renew %s.".formatted(label, name),
                a,
                out);
        String text = keys.remove(label)
                .map(kept -> "Removed the key. `ipfs key rename %s %s` restores it.".formatted(kept, label))
                .orElse("Deleted the key.");
        return new Shown(text, Map.of("key", label, "name", name.toString()));
    }

    private Object importKey(Arguments a) throws IOException {
        IpnsKey key = IpnsKey.parse(a.contentOf(a.text("FILE"), KeyEndpoints.MAX_KEY));
        return table(Map.of(a.text("KEY"), keys.add(a.text("KEY"), key)));
    }

    private Object export(Arguments a) throws IOException {
        IpnsKey key = keys.get(a.text("KEY"));
        Path file = newFile(a);
        AtomicFiles.writePrivate(file, a.has("--pem") ? key.pem() : key.message());
        return new Shown("Wrote the private key to %s.".formatted(file), Map.of("file", file.toString()));
    }

    /// The argument FILE, which must not exist.
    static Path newFile(Arguments a) throws IOException {
        Path file = a.file("FILE");
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException("%s already exists. Choose another name, or move it.".formatted(file));
        }
        return file;
    }
}
