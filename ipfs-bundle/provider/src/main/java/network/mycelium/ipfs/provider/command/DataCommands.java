package network.mycelium.ipfs.provider.command;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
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
import network.mycelium.node.command.UsageException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `ipfs:` blocks and values as they are.
@Component
public final class DataCommands implements CommandGroup {
    private final IpfsNode node;

    @Activate
    public DataCommands(@Reference IpfsNode node) {
        this.node = node;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "ipfs",
                        List.of(
                                Command.of(
                                                "block",
                                                "get CID FILE | put FILE [--codec CODEC] | stat CID | rm CID...",
                                                "Single blocks; what is put is not pinned",
                                                2,
                                                1_000)
                                        .valued("--codec"),
                                Command.of(
                                                "dag",
                                                "get PATH | put FILE [--codec CODEC] [--no-pin] | import FILE [--no-pin]"
                                                        + " | export CID FILE [--version 1|2]",
                                                "Values as dag-json, and whole DAGs as CAR files",
                                                2,
                                                3)
                                        .with(List.of("--no-pin"), List.of("--codec", "--version"))))
                .localOnly("block", "dag");
    }

    @Override
    public List<String> names(String kind, String command, List<String> before) {
        return switch (kind) {
            case "CODEC", "--codec" -> List.of("dag-cbor", "dag-json", "dag-pb", "raw");
            case "--version" -> List.of("1", "2");
            default -> List.of();
        };
    }

    @Override
    public Object run(String command, Arguments a, PrintStream out) throws Exception {
        return switch (command + " " + a.word(0)) {
            case "block get" -> blockGet(Words.cid(a, 1), Words.fresh(a, a.word(2)));
            case "block put" -> blockPut(Words.existing(a, 1), codec(a, Multicodec.RAW));
            case "block stat" -> blockStat(Words.cid(a, 1));
            case "block rm" -> blockRemove(a);
            case "dag get" -> get(Words.path(a, 1));
            case "dag put" -> put(Words.existing(a, 1), codec(a, Multicodec.DAG_CBOR), pin(a));
            case "dag import" -> load(Words.existing(a, 1), pin(a));
            case "dag export" -> export(a, Words.fresh(a, a.word(2)), new Progress(a, out));
            default -> throw new UsageException("There is no `ipfs %s %s`.".formatted(command, a.word(0)));
        };
    }

    private static Optional<String> pin(Arguments a) {
        return a.has("--no-pin") ? Optional.empty() : Optional.of("");
    }

    private static Multicodec codec(Arguments a, Multicodec otherwise) {
        String name = a.option("--codec", otherwise.label());
        return Multicodec.named(name).orElseThrow(() -> new UsageException("There is no codec %s.".formatted(name)));
    }

    private static Shown named(Cid cid) {
        return new Shown(cid.toString(), Map.of("cid", cid.toString()));
    }

    private Object blockGet(Cid cid, Path file) throws IOException {
        try (Reading reading = node.content().read(node.patience())) {
            byte[] data = reading.blocks().get(cid).data();
            Files.write(file, data);
            return new Shown(
                    "%d bytes are in %s.".formatted(data.length, file), Map.of("file", file, "bytes", data.length));
        }
    }

    /// The content of a small file.
    private static byte[] read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] data = in.readNBytes(Block.MAX + 1);
            if (data.length > Block.MAX) {
                throw new IOException("%s has more than the %d bytes of a block: `ipfs add` takes files of any size."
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
        for (int i = 1; i < a.words().size(); i++) {
            Cid cid = Words.cid(a, i);
            if (!node.store().remove(cid)) {
                throw new IOException("This node does not have %s; removed before it: %s".formatted(cid, gone));
            }
            gone.add(cid.toString());
        }
        return new Shown("%d blocks were removed.".formatted(gone.size()), Map.of("removed", gone));
    }

    private Object get(ContentPath path) throws IOException {
        try (Reading reading = node.content().read(node.patience())) {
            Ipld value = reading.value(reading.resolve(path));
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
        String version = a.option("--version", "1");
        if (!version.equals("1") && !version.equals("2")) {
            throw new UsageException("There is no version %s of CAR; there are 1 and 2.".formatted(version));
        }
        ContentPath path = Words.path(a, 1);
        try (Reading reading = node.content().read(node.patience());
                FileChannel channel = FileChannel.open(file, CREATE, WRITE, TRUNCATE_EXISTING)) {
            List<Cid> roots = List.of(reading.find(path));
            long blocks = version.equals("2")
                    ? reading.writeIndexedCar(roots, channel, progress::bytes)
                    : write(reading, roots, channel, progress);
            return new Shown("%d blocks are in %s.".formatted(blocks, file), Map.of("blocks", blocks, "file", file));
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
