package network.mycelium.ipfs.provider.names;

import java.io.IOException;
import java.io.PrintStream;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import network.mycelium.files.AtomicFiles;
import network.mycelium.ipfs.provider.IpfsNode;
import network.mycelium.ipfs.provider.names.NameService.Publication;
import network.mycelium.ipfs.replication.ipns.IpnsKeys;
import network.mycelium.ipfs.replication.ipns.IpnsName;
import network.mycelium.ipfs.replication.ipns.IpnsRecord;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.ValueType;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `ipfs name` and `ipfs names`.
@Component
public final class NameCommands implements CommandGroup {
    private static final ValueType NAME = ValueType.parsedBy(IpnsName::parse);
    private static final ValueType TIME = ValueType.duration(ChronoUnit.SECONDS);
    private static final String OFFLINE = "Do not wait until another member has stored the record";
    private static final String EXAMPLE = "k51qzi5uqu5dlvj2baxnqndepeb86cbk3ng7n3i46uzyxzyqj2xjonzllnv0v8";

    private final IpfsNode node;
    private final NameService names;

    @Activate
    public NameCommands(@Reference IpfsNode node, @Reference IpfsNames names) {
        this.node = node;
        this.names = names.names();
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "ipfs",
                        nameCommand(),
                        Command.named("names", "List the IPNS names of the network")
                                .option("--after NAME", NAME, "Continue after this name")
                                .option("--limit N", ValueType.integer(1).orElse(1_000), "The most rows")
                                .access(Access.READ_ONLY)
                                .answers("[name, key:text?, value, sequence:integer, state, expires:time]")
                                .example("--limit 20")
                                .runs(this::list))
                .topic("Names and mutable files");
    }

    private Command nameCommand() {
        return Command.named("name", "Publish and resolve IPNS names")
                .subcommand(Command.named("publish", "Publish content under a name, and pin it")
                        .argument("PATH", "A CID, /ipfs/CID/NAME or /ipns/NAME")
                        .option("--key KEY", ValueType.TEXT.orElse(IpnsKeys.SELF), "The key, or its IPNS name")
                        .option(
                                "--lifetime TIME",
                                TIME,
                                "How long the record is valid without a renewal. Default: 10 years")
                        .option("--ttl TIME", TIME.orElse("5m"), "How long clients may cache the record")
                        .option(
                                "--sequence N",
                                ValueType.integer(0, Long.MAX_VALUE),
                                "The sequence number. Default: the next one")
                        .option("--no-resolve", "Publish even if the content cannot be found")
                        .option("--allow-offline", OFFLINE)
                        .example("bafkqaaa --key site")
                        .runs(this::publish))
                .subcommand(Command.named("resolve", "Show the path that a name points to")
                        .argument("[NAME]", "An IPNS name or a domain. Default: the name of the key self")
                        .option("--no-recursive", "Do not follow a link to another name")
                        .option("--nocache", "Ask other members for a newer record first")
                        .example(EXAMPLE)
                        .runs(this::resolve))
                .subcommand(Command.named("get", "Write the signed record of a name to a file")
                        .argument("NAME", NAME, "The IPNS name")
                        .argument("FILE", ValueType.PATH, "The file to create")
                        .example(EXAMPLE + " site.ipns-record")
                        .runs(this::get))
                .subcommand(Command.named("put", "Publish a record that was signed elsewhere")
                        .argument("NAME", NAME, "The IPNS name")
                        .argument("FILE", ValueType.PATH, "The record")
                        .option("--allow-offline", OFFLINE)
                        .example(EXAMPLE + " site.ipns-record")
                        .runs(this::put))
                .build();
    }

    private Object publish(Arguments a) throws IOException {
        IpnsName name = names.keys().signer(a.text("--key")).name();
        var publication = new Publication(
                a.text("--key"),
                a.text("PATH"),
                a.has("--lifetime") ? a.duration("--lifetime") : NameService.LIFETIME,
                a.duration("--ttl"),
                a.has("--sequence") ? OptionalLong.of(a.longNumber("--sequence")) : OptionalLong.empty(),
                true,
                !a.has("--no-resolve"),
                a.has("--allow-offline"));
        return published(name, names.publish(publication, node.patience()));
    }

    private static Shown published(IpnsName name, IpnsRecord record) {
        String value = record.terms().value();
        return new Shown("Published to %s: %s".formatted(name, value), Map.of("name", name.toString(), "value", value));
    }

    private Object resolve(Arguments a) throws IOException {
        String name = a.has("NAME")
                ? a.text("NAME")
                : names.keys().get(IpnsKeys.SELF).name().toString();
        String path =
                names.resolvePath(node.names(), name, !a.has("--no-recursive"), a.has("--nocache"), node.patience());
        return new Shown(path, Map.of("path", path));
    }

    private Object get(Arguments a) throws IOException {
        IpnsRecord record = names.require(a.get("NAME", IpnsName.class), node.patience());
        Path file = KeyCommands.newFile(a);
        AtomicFiles.write(file, record.toBytes());
        return new Shown("Wrote the record to %s.".formatted(file), Map.of("file", file.toString()));
    }

    private Object put(Arguments a) throws IOException {
        IpnsName name = a.get("NAME", IpnsName.class);
        byte[] record = a.contentOf(a.text("FILE"), IpnsRecord.MAX_BYTES);
        return published(name, names.put(name, record, a.has("--allow-offline"), node.patience()));
    }

    private Object list(Arguments a, PrintStream out) {
        Map<IpnsName, String> labels = new HashMap<>();
        names.keys().active().forEach((label, key) -> labels.put(key.name(), label));
        List<Map.Entry<IpnsName, IpnsRecord>> rest = names.records().all().entrySet().stream()
                .filter(one -> !a.has("--after") || one.getKey().compareTo(a.get("--after", IpnsName.class)) > 0)
                .toList();
        int limit = a.number("--limit");
        Table table = Table.of("name", "key", "value", "sequence", "state", "expires");
        for (Map.Entry<IpnsName, IpnsRecord> one : rest.subList(0, Math.min(limit, rest.size()))) {
            IpnsRecord record = one.getValue();
            table.row(
                    one.getKey().toString(),
                    Optional.ofNullable(labels.get(one.getKey())),
                    record.terms().value(),
                    new BigInteger(Long.toUnsignedString(record.sequence())),
                    record.expires().isAfter(Instant.now()) ? "valid" : "expired",
                    record.expires());
        }
        if (rest.size() > limit && !a.has("--json")) {
            out.printf(
                    "%d more names follow with --after %s.%n",
                    rest.size() - limit, rest.get(limit - 1).getKey());
        }
        return table;
    }
}
