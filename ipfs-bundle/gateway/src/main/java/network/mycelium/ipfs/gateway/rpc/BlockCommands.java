package network.mycelium.ipfs.gateway.rpc;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import network.mycelium.ipfs.content.Reading;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.Hashes;
import network.mycelium.ipfs.core.ipld.Links;
import network.mycelium.ipfs.gateway.rpc.Multipart.Part;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.support.http.HttpException;

/// `block`: blocks as they are.
record BlockCommands(RpcNode node) {
    List<Endpoint> all() {
        return List.of(
                Endpoint.of("block/get", this::get),
                Endpoint.of("block/stat", this::stat),
                Endpoint.of(
                        "block/put", this::put, "cid-codec", "format|f", "mhlen", "mhtype", "pin", "allow-big-block"),
                Endpoint.of("block/rm", this::remove, "force|f", "quiet|q"));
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
        long codec = switch (format) {
            case "" -> codec(call.options().text("cid-codec").orElse("raw"));
            case "v0", "protobuf" -> Multicodec.DAG_PB.code();
            case "cbor" -> Multicodec.DAG_CBOR.code();
            default -> codec(format);
        };
        long hash = hash(call.options().text("mhtype").orElse("sha2-256"));
        long length = call.options().number("mhlen").orElse(-1);
        boolean pin = call.options().flag("pin", false);
        Multipart files = call.files();
        for (Optional<Part> next; (next = files.next()).isPresent(); ) {
            byte[] data = data(next.get());
            int wanted = length < 0 ? Hashes.DEFAULT_LENGTH : Math.clamp(length, 0, Hashes.DEFAULT_LENGTH);
            Block block = Block.of(format.equals("v0") ? 0 : 1, codec, hash, wanted, data);
            int size = block.cid().hash().digest().length;
            if (size < Hashes.MIN_LENGTH || length > size) {
                throw new HttpException(
                        400, "mhlen must be from %d to the length of the hash".formatted(Hashes.MIN_LENGTH));
            }
            node.content().put(block, pin ? Optional.of("") : Optional.empty());
            call.emit("Key", call.text(block.cid()), "Size", data.length);
        }
    }

    static byte[] data(Part part) throws IOException {
        byte[] data = part.body().readNBytes(Block.MAX + 1);
        if (data.length > Block.MAX) {
            throw new HttpException(400, "a block has %d bytes at most; add it as a file".formatted(Block.MAX));
        }
        return data;
    }

    static long codec(String name) throws HttpException {
        return switch (name) {
            case "cbor" -> Links.CBOR;
            case "git-raw" -> 0x78;
            case "dag-jose" -> 0x85;
            default ->
                Multicodec.named(name)
                        .orElseThrow(() -> new HttpException(400, "this node does not know the codec " + name))
                        .code();
        };
    }

    /// The identity function is left out: it fits only the smallest blocks.
    static long hash(String name) throws HttpException {
        OptionalLong code = Hashes.code(name.toLowerCase(Locale.ROOT));
        if (code.isEmpty() || code.getAsLong() == Multicodec.IDENTITY.code()) {
            throw new HttpException(400, "this node does not offer the hash function " + name);
        }
        return code.getAsLong();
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
