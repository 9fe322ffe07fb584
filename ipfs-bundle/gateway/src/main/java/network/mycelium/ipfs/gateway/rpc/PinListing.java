package network.mycelium.ipfs.gateway.rpc;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.ipfs.core.ipld.Links;
import network.mycelium.ipfs.store.Fingerprints;
import network.mycelium.ipfs.store.Pin;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.support.http.HttpException;

/// One `pin ls`: its entries one by one if the client asks for a stream, else in one value.
final class PinListing {
    private static final String INDIRECT = "indirect";
    /// Of blocks below the pins, in one value and in a stream.
    private static final int MAX_COLLECTED = 100_000;

    private static final int MAX_STREAMED = 4_000_000;

    private final RpcNode node;
    private final Call call;
    private final String type;
    private final boolean stream;
    private final boolean names;
    private final String filter;
    private final Map<String, Ipld> all = new LinkedHashMap<>();

    PinListing(RpcNode node, Call call) throws HttpException {
        this.node = node;
        this.call = call;
        this.type = call.options().text("type").orElse("all");
        this.stream = call.options().flag("stream", false);
        this.filter = call.options().text("name").orElse("");
        this.names = call.options().flag("names", false) || !filter.isEmpty();
        if (!List.of("all", "direct", "recursive", INDIRECT).contains(type)) {
            throw new HttpException(
                    400, "invalid type '%s', must be one of {direct, indirect, recursive, all}".formatted(type));
        }
    }

    private boolean wants(String kind) {
        return type.equals("all") || type.equals(kind);
    }

    private static String kind(Pin pin) {
        return pin.recursive() ? "recursive" : "direct";
    }

    /// Lists these CIDs, and fails for one that is not pinned.
    void only(List<Cid> cids) throws IOException {
        for (Cid cid : cids) {
            Optional<Pin> pin = node.pins().of(cid);
            if (pin.isPresent() && wants(kind(pin.get()))) {
                add(cid, kind(pin.get()), pin.get().name());
            } else if (pin.isEmpty() && wants(INDIRECT) && node.pins().isKept(cid)) {
                add(cid, INDIRECT, "");
            } else {
                throw new IOException("path '%s' is not pinned".formatted(cid));
            }
        }
        finish();
    }

    void everything() throws IOException {
        boolean walks = wants(INDIRECT) && filter.isEmpty();
        List<Cid> roots = new ArrayList<>();
        node.pins().forEach(pin -> {
            if (wants(kind(pin))) {
                Call.unchecked(() -> add(pin.root(), kind(pin), pin.name()));
            }
            if (walks && pin.recursive()) {
                roots.add(pin.root());
            }
            return true;
        });
        var seen = new Fingerprints();
        for (Cid root : roots) {
            below(root, seen);
        }
        finish();
    }

    /// Reads only blocks that can have links.
    private void below(Cid root, Fingerprints seen) throws IOException {
        Deque<Cid> waiting = new ArrayDeque<>(List.of(root));
        while (!waiting.isEmpty()) {
            Cid cid = waiting.pop();
            if (cid.codec() == Multicodec.RAW.code() || !Links.areKnown(cid)) {
                continue;
            }
            Optional<Block> block = node.store().get(cid);
            if (block.isEmpty() && node.pins().of(root).isPresent()) {
                throw new IOException(
                        "%s is pinned, but its block %s is missing; run `ipfs scrub`".formatted(root, cid));
            }
            for (Cid link : block.map(Links::of).orElse(List.of())) {
                if (seen.add(fingerprint(link))) {
                    waiting.push(link);
                    if (node.pins().of(link).isEmpty()) {
                        add(link, INDIRECT, "");
                    }
                }
            }
            if (seen.size() > (stream ? MAX_STREAMED : MAX_COLLECTED)) {
                throw new IOException("there are too many indirect pins to list; pass --type=recursive"
                        + (stream ? "" : " or --stream"));
            }
        }
    }

    private static long fingerprint(Cid cid) {
        return ByteBuffer.wrap(Multihash.digest(Multicodec.SHA2_256, cid.bytes())
                                .digest())
                        .getLong()
                | 1;
    }

    private void add(Cid cid, String kind, String name) throws IOException {
        if (!name.contains(filter)) {
            return;
        }
        String shown = names ? name : "";
        if (stream) {
            call.emit("Cid", call.text(cid), "Type", kind, "Name", shown);
        } else {
            all.put(call.text(cid), Json.of("Type", kind, "Name", shown));
        }
    }

    private void finish() throws IOException {
        if (!stream) {
            call.emit("Keys", new Ipld.Fields(all));
        }
    }
}
