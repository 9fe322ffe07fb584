package network.mycelium.ipfs.gateway.rpc;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.ipfs.content.Reading;
import network.mycelium.ipfs.content.dag.DagWalk;
import network.mycelium.ipfs.store.Pin;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.support.http.HttpException;

/// `pin`: what is kept.
record PinCommands(RpcNode node) {
    private static final int MAX_NAME = 255;

    List<Endpoint> all() {
        return List.of(
                Endpoint.of("pin/add", this::add, "name|n", "progress", "recursive|r"),
                Endpoint.of("pin/rm", this::remove, "recursive|r"),
                Endpoint.of("pin/ls", this::list, "name|n", "names", "stream|s", "type|t", "quiet|q"),
                Endpoint.of("pin/update", this::update, "unpin"),
                Endpoint.of("pin/verify", this::verify, "verbose", "quiet|q"));
    }

    private List<Cid> roots(Call call) throws IOException {
        List<Cid> roots = new ArrayList<>();
        try (Reading reading = node.content().read(call.patience())) {
            for (String argument : call.someArguments()) {
                roots.add(reading.find(call.path(argument)));
            }
        }
        return roots;
    }

    private void add(Call call) throws IOException {
        String name = call.options().text("name").orElse("");
        if (name.getBytes(StandardCharsets.UTF_8).length > MAX_NAME) {
            throw new HttpException(400, "the name of a pin has %d bytes at most".formatted(MAX_NAME));
        }
        boolean recursive = call.options().flag("recursive", true);
        boolean progress = call.options().flag("progress", false);
        long[] fetched = new long[1];
        List<Object> pinned = new ArrayList<>();
        for (Cid root : roots(call)) {
            node.content().pin(root, name, recursive, call.patience(), block -> {
                if (progress) {
                    call.emit("Progress", ++fetched[0]);
                }
            });
            pinned.add(call.text(root));
        }
        call.emit("Pins", pinned);
    }

    private void remove(Call call) throws IOException {
        List<Object> unpinned = new ArrayList<>();
        for (Cid root : roots(call)) {
            if (!call.options().flag("recursive", true)
                    && node.pins().of(root).filter(Pin::recursive).isPresent()) {
                throw new IOException("%s is pinned recursively".formatted(root));
            }
            if (!node.pins().remove(root)) {
                throw new IOException("%s is not pinned or pinned indirectly".formatted(root));
            }
            unpinned.add(call.text(root));
        }
        call.emit("Pins", unpinned);
    }

    private void update(Call call) throws IOException {
        List<Cid> roots = roots(call);
        if (roots.size() != 2) {
            throw new HttpException(400, "two arguments are required: the old and the new path");
        }
        Pin old = node.pins()
                .of(roots.getFirst())
                .filter(Pin::recursive)
                .orElseThrow(() -> new IOException("'from' cid was not recursively pinned already"));
        node.content().pin(roots.getLast(), old.name(), true, call.patience());
        if (call.options().flag("unpin", true) && !roots.getFirst().equals(roots.getLast())) {
            node.pins().remove(roots.getFirst());
        }
        call.emit("Pins", List.of(call.text(roots.getFirst()), call.text(roots.getLast())));
    }

    private void list(Call call) throws IOException {
        var listing = new PinListing(node, call);
        if (call.arguments().isEmpty()) {
            listing.everything();
        } else {
            listing.only(roots(call));
        }
    }

    /// Reads all that is pinned, here alone.
    private void verify(Call call) throws IOException {
        boolean verbose = call.options().flag("verbose", false);
        List<Pin> pins = new ArrayList<>();
        node.pins().forEach(pin -> !pin.recursive() || pins.add(pin));
        for (Pin pin : pins) {
            String cid = call.text(pin.root());
            try (Reading reading = node.content().read(Duration.ZERO)) {
                new DagWalk(reading.blocks(), block -> {}, false).walk(pin.root(), DagWalk.Scope.ALL);
                if (verbose) {
                    call.emit("Cid", cid, "Ok", true);
                }
            } catch (IOException e) {
                String message = Optional.ofNullable(e.getMessage()).orElse(e.toString());
                call.emit("Cid", cid, "Ok", false, "BadNodes", List.of(Json.of("Cid", cid, "Err", message)));
            }
        }
    }
}
