package network.mycelium.ipfs.gateway.rpc;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.ipfs.content.CarImport;
import network.mycelium.ipfs.content.Reading;
import network.mycelium.ipfs.content.ResolvedPath;
import network.mycelium.ipfs.content.dag.DagWalk;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.Hashes;
import network.mycelium.ipfs.core.ipld.DagCbor;
import network.mycelium.ipfs.core.ipld.DagJson;
import network.mycelium.ipfs.core.ipld.DagPb;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.ipfs.gateway.rpc.Multipart.Part;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.support.http.HttpException;

/// `dag`: values, and archives of all that a block leads to.
record DagCommands(RpcNode node) {
    private static final Optional<String> UNNAMED = Optional.of("");

    List<Endpoint> all() {
        return List.of(
                Endpoint.of("dag/get", this::get, "output-codec"),
                Endpoint.of(
                        "dag/put",
                        this::put,
                        "input-codec|input-enc",
                        "store-codec",
                        "format",
                        "hash",
                        "pin",
                        "allow-big-block"),
                Endpoint.of("dag/resolve", this::resolve),
                Endpoint.of(
                                "dag/import",
                                this::load,
                                "pin-roots",
                                "stats",
                                "silent",
                                "allow-big-block",
                                "fast-provide-root")
                        .without("fast-provide-wait"),
                Endpoint.of("dag/export", this::export, "progress|p"),
                Endpoint.of("dag/stat", this::stat, "progress|p"));
    }

    private void get(Call call) throws IOException {
        String codec = call.options().text("output-codec").orElse("dag-json");
        try (Reading reading = node.content().read(call.patience())) {
            Ipld value = reading.value(reading.resolveValue(call.path(call.argument())));
            byte[] bytes = encode(codec, value);
            call.stream("text/plain", bytes.length).write(bytes);
        }
    }

    private static byte[] encode(String codec, Ipld value) throws HttpException {
        return switch (codec) {
            case "dag-json", "json" -> DagJson.encode(value);
            case "dag-cbor", "cbor" -> DagCbor.encode(value);
            case "raw" -> raw(value);
            default -> throw new HttpException(400, "this cannot be written as " + codec);
        };
    }

    private static byte[] raw(Ipld value) throws HttpException {
        if (value instanceof Ipld.Bytes(byte[] bytes)) {
            return bytes;
        }
        throw new HttpException(400, "only bytes can be written as raw");
    }

    private void put(Call call) throws IOException {
        String input = call.options().text("input-codec").orElse("dag-json");
        // ipfshttpclient sends format and input-enc, the names of Kubo before 0.10.
        String store = call.options()
                .text("store-codec")
                .or(() -> call.options().text("format").map(old -> old.equals("cbor") ? "dag-cbor" : old))
                .orElse("dag-cbor");
        long codec = BlockCommands.codec(store);
        long hash = BlockCommands.hash(call.options().text("hash").orElse("sha2-256"));
        Optional<String> pin = call.options().flag("pin", false) ? UNNAMED : Optional.empty();
        Multipart files = call.files();
        for (Optional<Part> next; (next = files.next()).isPresent(); ) {
            byte[] data = BlockCommands.data(next.get());
            byte[] stored = input.equals("dag-pb") && store.equals(input)
                    ? DagPb.decode(data).encode()
                    : encode(store, decode(input, data));
            Cid cid = node.content().put(Block.of(1, codec, hash, Hashes.DEFAULT_LENGTH, stored), pin);
            call.emit("Cid", new Ipld.Link(cid));
        }
    }

    private static Ipld decode(String codec, byte[] data) throws HttpException {
        return switch (codec) {
            case "dag-json", "json" -> DagJson.decode(data);
            case "dag-cbor", "cbor" -> DagCbor.decodeLoose(data);
            case "dag-pb" -> DagPb.decode(data).value();
            case "raw" -> new Ipld.Bytes(data);
            default -> throw new HttpException(400, "values are not read as " + codec);
        };
    }

    private void resolve(Call call) throws IOException {
        try (Reading reading = node.content().read(call.patience())) {
            ResolvedPath place = reading.resolveValue(call.path(call.argument()));
            call.emit("Cid", new Ipld.Link(place.cid()), "RemPath", String.join("/", place.within()));
        }
    }

    private void load(Call call) throws IOException {
        boolean pin = call.options().flag("pin-roots", true);
        Multipart files = call.files();
        List<Cid> roots = new ArrayList<>();
        long blocks = 0;
        long bytes = 0;
        // What is in one archive may need what is in a later one, so nothing is collected before all is pinned.
        try (var hold = node.store().hold()) {
            for (Optional<Part> next; (next = files.next()).isPresent(); ) {
                CarImport.Result result = CarImport.read(next.get().body(), hold);
                roots.addAll(result.roots());
                blocks += result.blocks();
                bytes += result.bytes();
            }
            for (Cid root : pin ? roots.stream().distinct().toList() : List.<Cid>of()) {
                call.emit("Root", Json.of("Cid", new Ipld.Link(root), "PinErrorMsg", pin(root)));
            }
        }
        if (call.options().flag("stats", false)) {
            call.emit("Stats", Json.of("BlockCount", blocks, "BlockBytesCount", bytes));
        }
    }

    /// @return what went wrong, or nothing
    private String pin(Cid root) {
        try {
            node.content().pin(root, "", true, Duration.ZERO);
            return "";
        } catch (IOException e) {
            return Optional.ofNullable(e.getMessage()).orElse(e.toString());
        }
    }

    private void export(Call call) throws IOException {
        try (Reading reading = node.content().read(call.patience())) {
            Cid root = reading.find(call.path(call.argument()));
            OutputStream out = new BufferedOutputStream(call.stream("application/vnd.ipld.car", -1), 32 << 10);
            reading.writeCar(List.of(root), out);
            out.flush();
        }
    }

    private void stat(Call call) throws IOException {
        long shared = 0;
        List<Object> each = new ArrayList<>();
        long[] all = new long[2];
        try (Reading reading = node.content().read(call.patience())) {
            var together = new DagWalk(reading.blocks(), block -> count(all, block), false);
            for (String argument : call.someArguments()) {
                Cid root = reading.find(call.path(argument));
                long[] own = new long[2];
                new DagWalk(reading.blocks(), block -> count(own, block), false).walk(root, DagWalk.Scope.ALL);
                together.walk(root, DagWalk.Scope.ALL);
                each.add(Json.of("Cid", root.toString(), "NumBlocks", own[0], "Size", own[1]));
                shared += own[1];
            }
        }
        long total = all[1];
        call.emit(
                "UniqueBlocks",
                all[0],
                "TotalSize",
                total,
                "SharedSize",
                shared - total,
                "Ratio",
                total == 0 ? 1.0 : (double) shared / total,
                "DagStats",
                each);
    }

    private static void count(long[] sums, Block block) {
        sums[0]++;
        sums[1] += block.data().length;
    }
}
