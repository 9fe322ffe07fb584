package network.mycelium.ipfs.gateway.rpc;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import network.mycelium.ipfs.content.Reading;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.gateway.rpc.Multipart.Part;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.support.http.HttpException;

/// `block`: blocks as they are.
record BlockCommands(RpcNode node) {
    Map<String, Command> all() {
        return Map.of(
                "block/get", this::get, "block/stat", this::stat, "block/put", this::put, "block/rm", this::remove);
    }

    private Block find(Call call) throws IOException {
        try (Reading reading = node.content().read(call.patience())) {
            return reading.blocks()
                    .get(reading.resolve(call.path(call.argument())).cid());
        }
    }

    private void get(Call call) throws IOException {
        Block block = find(call);
        call.stream("application/vnd.ipld.raw", block.data().length).write(block.data());
    }

    private void stat(Call call) throws IOException {
        Block block = find(call);
        call.emit("Key", call.text(block.cid()), "Size", block.data().length);
    }

    private void put(Call call) throws IOException {
        String format = call.options().text("format").orElse("");
        String codec = format.isEmpty() ? call.options().text("cid-codec").orElse("raw") : format;
        Multicodec hash = codec(call.options().text("mhtype").orElse("sha2-256"));
        long length = call.options().number("mhlen").orElse(-1);
        boolean pin = call.options().flag("pin", false);
        Multipart files = call.files();
        for (Optional<Part> next; (next = files.next()).isPresent(); ) {
            byte[] data = data(next.get());
            Multihash name = Multihash.digest(hash, data, length < 0 ? Integer.MAX_VALUE : (int) length);
            if (name.digest().length < 20) {
                throw new HttpException(400, "a hash of less than 20 bytes is not safe");
            }
            Cid cid = switch (codec) {
                case "v0" -> new Cid(0, Multicodec.DAG_PB.code(), name);
                case "protobuf" -> Cid.of(Multicodec.DAG_PB, name);
                case "cbor" -> Cid.of(Multicodec.DAG_CBOR, name);
                default -> Cid.of(codec(codec), name);
            };
            node.content().put(new Block(cid, data), pin ? Optional.of("") : Optional.empty());
            call.emit("Key", call.text(cid), "Size", data.length);
        }
    }

    static byte[] data(Part part) throws IOException {
        byte[] data = part.body().readNBytes(Block.MAX + 1);
        if (data.length > Block.MAX) {
            throw new HttpException(400, "a block has %d bytes at most; add it as a file".formatted(Block.MAX));
        }
        return data;
    }

    static Multicodec codec(String label) throws HttpException {
        return Multicodec.named(label)
                .orElseThrow(() -> new HttpException(400, "%s is not known to this node".formatted(label)));
    }

    private void remove(Call call) throws IOException {
        boolean force = call.options().flag("force", false);
        boolean quiet = call.options().flag("quiet", false);
        for (String argument : call.someArguments()) {
            Cid cid = call.path(argument).root();
            try {
                if (!node.store().remove(cid) && !force) {
                    call.emit("Hash", call.text(cid), "Error", "it is not here");
                } else if (!quiet) {
                    call.emit("Hash", call.text(cid));
                }
            } catch (IOException e) {
                call.emit("Hash", call.text(cid), "Error", e.getMessage());
            }
        }
    }
}
