package network.mycelium.ipfs.gateway.rpc;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.ipfs.content.Reading;
import network.mycelium.ipfs.content.dag.DagWalk;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.ipfs.store.Pin;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.support.http.HttpException;

/// `pin`: what is kept.
record PinCommands(RpcNode node) {
    private static final int MAX_NAME = 255;

    Map<String, Command> all() {
        return Map.of(
                "pin/add", this::add,
                "pin/rm", this::remove,
                "pin/ls", this::list,
                "pin/update", this::update,
                "pin/verify", this::verify);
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
        List<Object> pinned = new ArrayList<>();
        for (Cid root : roots(call)) {
            node.content().pin(root, name, recursive, call.patience());
            pinned.add(call.text(root));
        }
        call.emit("Pins", pinned);
    }

    private void remove(Call call) throws IOException {
        List<Object> unpinned = new ArrayList<>();
        for (Cid root : roots(call)) {
            if (!node.pins().remove(root)) {
                throw new IOException("%s is not pinned, or as a part of something else".formatted(root));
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

    private static String type(Pin pin) {
        return pin.recursive() ? "recursive" : "direct";
    }

    private void list(Call call) throws IOException {
        String type = call.options().text("type").orElse("all");
        if (!List.of("all", "direct", "recursive", "indirect").contains(type)) {
            throw new HttpException(
                    400, "invalid type '%s', must be one of {direct, indirect, recursive, all}".formatted(type));
        }
        var answer = new Listing(call);
        if (!call.arguments().isEmpty()) {
            for (Cid cid : roots(call)) {
                Optional<Pin> pin = node.pins().of(cid).filter(one -> type.equals("all") || type.equals(type(one)));
                boolean below = pin.isEmpty()
                        && (type.equals("all") || type.equals("indirect"))
                        && node.pins().isKept(cid);
                if (pin.isEmpty() && !below) {
                    throw new IOException("path '%s' is not pinned".formatted(cid));
                }
                answer.add(
                        cid,
                        pin.map(PinCommands::type).orElse("indirect"),
                        pin.map(Pin::name).orElse(""));
            }
        } else {
            // What is below a root is not listed one by one: that would take as long as to read all.
            List<IOException> failed = new ArrayList<>();
            node.pins().forEach(pin -> {
                try {
                    if (type.equals("all") || type.equals(type(pin))) {
                        answer.add(pin.root(), type(pin), pin.name());
                    }
                    return true;
                } catch (IOException e) {
                    failed.add(e);
                    return false;
                }
            });
            if (!failed.isEmpty()) {
                throw failed.getFirst();
            }
        }
        answer.finish();
    }

    /// One by one if the client wants it so, else all at once.
    private static final class Listing {
        private final Call call;
        private final boolean stream;
        private final boolean names;
        private final String filter;
        private final Map<String, Ipld> all = new LinkedHashMap<>();

        private Listing(Call call) throws HttpException {
            this.call = call;
            this.stream = call.options().flag("stream", false);
            this.filter = call.options().text("name").orElse("");
            this.names = call.options().flag("names", false) || !filter.isEmpty();
        }

        private void add(Cid cid, String type, String name) throws IOException {
            if (!name.contains(filter)) {
                return;
            }
            String shown = names ? name : "";
            if (stream) {
                call.emit("Cid", call.text(cid), "Type", type, "Name", shown);
            } else {
                all.put(call.text(cid), Json.of("Type", type, "Name", shown));
            }
        }

        private void finish() throws IOException {
            if (!stream) {
                call.emit("Keys", new Ipld.Fields(all));
            }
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
