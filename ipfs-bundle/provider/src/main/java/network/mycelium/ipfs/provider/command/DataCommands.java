package network.mycelium.ipfs.provider.command;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;
import static network.mycelium.node.command.ValueType.PATH;
import static network.mycelium.node.command.ValueType.keyword;
import static network.mycelium.node.command.ValueType.parsedBy;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.math.BigInteger;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import network.mycelium.ipfs.content.CarImport;
import network.mycelium.ipfs.content.ContentPath;
import network.mycelium.ipfs.content.Reading;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.ipld.DagJson;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.ipfs.provider.IpfsNode;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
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

/// `ipfs:` commands on single blocks and on DAGs.
@Component
public final class DataCommands implements CommandGroup {
    private static final ValueType CODEC = parsedBy(DataCommands::codec);

    private final IpfsNode node;

    @Activate
    public DataCommands(@Reference IpfsNode node) {
        this.node = node;
    }

    @Override
    public CommandList commands() {
        return CommandList.of("ipfs", blockCommand(), dagCommand()).topic("Blocks and DAGs");
    }

    private Command blockCommand() {
        return Command.named("block", "Read, write and remove single blocks")
                .subcommand(Command.named("get", "Write a block to a file")
                        .argument("CID", Words.CID, "The block")
                        .argument("FILE", PATH, "The file to create")
                        .example("bafkqaaa block.bin")
                        .runs(a -> blockGet(Words.cid(a), Words.fresh(a, a.text("FILE")))))
                .subcommand(Command.named("put", "Store a file as one block, without a pin")
                        .argument("FILE", PATH, "The block's content")
                        .option("--codec CODEC", CODEC.orElse("raw"), "The codec in the block's CID")
                        .example("block.bin")
                        .runs(a -> blockPut(Words.existing(a, a.text("FILE")), a.get("--codec", Multicodec.class))))
                .subcommand(Command.named("stat", "Show the size of a block")
                        .argument("CID", Words.CID, "The block")
                        .example("bafkqaaa")
                        .runs(a -> blockStat(Words.cid(a))))
                .subcommand(Command.named("rm", "Remove unpinned blocks from this node")
                        .argument("CID...", Words.CID, "The blocks")
                        .example("bafkqaaa")
                        .runs(this::blockRemove))
                .localOnly()
                .build();
    }

    private Command dagCommand() {
        return Command.named("dag", "Read and write IPLD values and CAR files")
                .subcommand(Command.named("get", "Print a value as dag-json")
                        .argument("PATH", Words.CONTENT, Words.CONTENT_HELP)
                        .example("bafkqaaa")
                        .runs(a -> get(Words.path(a, node))))
                .subcommand(Command.named("put", "Store a value")
                        .argument("FILE", PATH, "The value as dag-json")
                        .option("--codec CODEC", CODEC.orElse("dag-cbor"), "The codec to store it in")
                        .option("--no-pin", "Do not pin the value")
                        .example("value.json")
                        .runs(a -> put(Words.existing(a, a.text("FILE")), a.get("--codec", Multicodec.class), pin(a))))
                .subcommand(Command.named("import", "Import the blocks of a CAR file")
                        .argument("FILE", PATH, "The CAR file")
                        .option("--no-pin", "Do not pin its roots")
                        .example("site.car")
                        .runs(a -> load(Words.existing(a, a.text("FILE")), pin(a))))
                .subcommand(Command.named("export", "Write a DAG to a CAR file")
                        .argument("PATH", Words.CONTENT, Words.CONTENT_HELP)
                        .argument("FILE", PATH, "The file to create")
                        .option("--version VERSION", keyword("1", "2").orElse("1"), "The CAR version; 2 adds an index")
                        .example("bafkqaaa site.car")
                        .runs((a, out) -> export(a, Words.fresh(a, a.text("FILE")), new Progress(a, out))))
                .localOnly()
                .build();
    }

    @Override
    public List<String> names(String kind, String command, List<String> before) {
        return switch (kind) {
            case "CODEC", "--codec" -> List.of("dag-cbor", "dag-json", "dag-pb", "raw");

            default -> List.of();
        };
    }

    private static Optional<String> pin(Arguments a) {
        return a.has("--no-pin") ? Optional.empty() : Optional.of("");
    }

    private static Multicodec codec(String name) {
        return Multicodec.named(name.toLowerCase(Locale.ROOT))
                .orElseThrow(() -> new IllegalArgumentException(
                        "expected a codec such as raw or dag-cbor, not \"%s\".".formatted(name)));
    }

    private static Shown named(Cid cid) {
        return new Shown(cid.toString(), Map.of("cid", cid.toString()));
    }

    private Object blockGet(Cid cid, Path file) throws IOException {
        try (Reading reading = node.content().read(node.patience())) {
            byte[] data = reading.blocks().get(cid).data();
            Files.write(file, data);
            return new Shown(
                    "Wrote %d bytes to %s.".formatted(data.length, file), Map.of("file", file, "bytes", data.length));
        }
    }

    /// The content of a small file.
    private static byte[] read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] data = in.readNBytes(Block.MAX + 1);
            if (data.length > Block.MAX) {
                throw new IOException("%s exceeds the block limit of %d bytes. Use `ipfs add` for files of any size."
                        .formatted(file, Block.MAX));
            }
            return data;
        }
    }

    private Object blockPut(Path file, Multicodec codec) throws IOException {
        return named(node.content().put(Block.of(codec, read(file)), Optional.empty()));
    }

    private Object blockStat(Cid cid) throws IOException {
        try (Reading reading = node.content().read(node.patience())) {
            return Table.single(
                    Map.of("cid", cid, "bytes", reading.blocks().get(cid).data().length));
        }
    }

    private Object blockRemove(Arguments a) throws IOException {
        List<String> gone = new ArrayList<>();
        for (String text : a.all("CID")) {
            Cid cid = Words.cid(text);
            if (!node.store().remove(cid)) {
                throw new IOException("This node does not have %s; removed before it: %s".formatted(cid, gone));
            }
            gone.add(cid.toString());
        }
        return new Shown("%d blocks were removed.".formatted(gone.size()), Map.of("removed", gone));
    }

    private Object get(ContentPath path) throws IOException {
        try (Reading reading = node.content().read(node.patience())) {
            Ipld value = reading.value(reading.resolveValue(path));
            return new Shown(new String(DagJson.encode(value), StandardCharsets.UTF_8), plain(value));
        }
    }

    /// The same as dag-json says it, in the values that other answers have.
    private static Object plain(Ipld value) {
        return switch (value) {
            case Ipld.Null() -> Optional.empty();
            case Ipld.Bool(boolean yes) -> yes;
            case Ipld.Int(BigInteger number) -> number;
            case Ipld.Real(double number) -> number;
            case Ipld.Text(String text) -> text;
            case Ipld.Bytes(byte[] bytes) ->
                Map.of("/", Map.of("bytes", Base64.getEncoder().withoutPadding().encodeToString(bytes)));
            case Ipld.Items(List<Ipld> items) ->
                items.stream().map(DataCommands::plain).toList();
            case Ipld.Fields(Map<String, Ipld> fields) -> {
                Map<String, Object> all = new LinkedHashMap<>();
                fields.forEach((name, field) -> all.put(name, plain(field)));
                yield all;
            }
            case Ipld.Link(Cid cid) -> Map.of("/", cid.toString());
        };
    }

    private Object put(Path file, Multicodec codec, Optional<String> pin) throws IOException {
        byte[] data = read(file);
        try {
            Ipld value = DagJson.decode(data);
            return named(node.content().put(value, codec, pin));
        } catch (IllegalArgumentException e) {
            throw new IOException("%s cannot be stored as %s: %s".formatted(file, codec.label(), e.getMessage()), e);
        }
    }

    private Object load(Path file, Optional<String> pin) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            CarImport.Result result = node.content().readCar(new BufferedInputStream(in), pin);
            List<String> roots = result.roots().stream().map(Cid::toString).toList();
            return new Shown(
                    "%d blocks were added, with the roots\n  %s".formatted(result.blocks(), String.join("\n  ", roots)),
                    Map.of("blocks", result.blocks(), "bytes", result.bytes(), "roots", roots));
        }
    }

    private Object export(Arguments a, Path file, Progress progress) throws IOException {
        ContentPath path = Words.path(a, node);
        try (Reading reading = node.content().read(node.patience());
                FileChannel channel = FileChannel.open(file, CREATE, WRITE, TRUNCATE_EXISTING)) {
            List<Cid> roots = List.of(reading.find(path));
            long blocks = a.is("--version", "2")
                    ? reading.writeIndexedCar(roots, channel, progress::bytes)
                    : write(reading, roots, channel, progress);
            return new Shown("Wrote %d blocks to %s.".formatted(blocks, file), Map.of("blocks", blocks, "file", file));
        } catch (IOException | RuntimeException | Error e) {
            Files.deleteIfExists(file);
            throw e;
        }
    }

    private static long write(Reading reading, List<Cid> roots, FileChannel file, Progress progress)
            throws IOException {
        OutputStream out = progress.over(new BufferedOutputStream(Channels.newOutputStream(file)));
        long blocks = reading.writeCar(roots, out);
        out.flush();
        return blocks;
    }
}
