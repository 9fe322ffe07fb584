package network.mycelium.ipfs.gateway.rpc;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import network.mycelium.ipfs.content.Reading;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.ipld.DagPb;
import network.mycelium.ipfs.core.ipld.Links;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.support.http.HttpException;

/// `refs`: what a block links to, or all below it. Each listed block is fetched, so it also preloads content.
record RefsCommands(RpcNode node) {
    private static final int MAX_UNIQUE = 1_000_000;

    private record Edge(Cid from, Cid to, String name) {}

    List<Endpoint> all() {
        return List.of(
                Endpoint.of("refs", this::run, "edges|e", "format", "max-depth", "recursive|r", "unique|u"),
                Endpoint.of("refs/local", this::local, "format", "max-depth"));
    }

    private void local(Call call) throws HttpException {
        // Kubo's command line sends the defaults of the parent command.
        if (!call.options().text("format").orElse("<dst>").equals("<dst>")
                || call.options().number("max-depth").orElse(-1) != -1) {
            throw new HttpException(400, "format and max-depth do not apply to refs local");
        }
        node.store()
                .forEach(hash ->
                        Call.unchecked(() -> call.emit("Ref", call.text(Cid.of(Multicodec.RAW, hash)), "Err", "")));
    }

    private void run(Call call) throws IOException {
        boolean unique = call.options().flag("unique", false);
        boolean edges = call.options().flag("edges", false);
        String format = call.options().text("format").orElse("<dst>");
        if (edges && !format.equals("<dst>")) {
            throw new HttpException(400, "using format argument with edges is not allowed");
        }
        String form = edges ? "<src> -> <dst>" : format;
        long depth = call.options().flag("recursive", false)
                ? call.options().number("max-depth").orElse(-1)
                : 1;
        Set<Cid> seen = new HashSet<>();
        try (Reading reading = node.content().read(call.patience())) {
            for (String argument : call.someArguments()) {
                Deque<Iterator<Edge>> way = new ArrayDeque<>();
                way.push(edges(reading, reading.blocks().get(reading.find(call.path(argument)))));
                while (depth != 0 && !way.isEmpty()) {
                    if (!way.peek().hasNext()) {
                        way.pop();
                        continue;
                    }
                    Edge edge = way.peek().next();
                    if (unique && !seen.add(edge.to())) {
                        continue;
                    }
                    if (seen.size() > MAX_UNIQUE) {
                        throw new IOException("there are more than %d blocks".formatted(MAX_UNIQUE));
                    }
                    Block block = reading.blocks().get(edge.to());
                    call.emit("Ref", text(call, form, edge), "Err", "");
                    if (depth < 0 || way.size() < depth) {
                        way.push(edges(reading, block));
                    }
                }
            }
        }
    }

    private static String text(Call call, String form, Edge edge) {
        return form.replace("<src>", call.text(edge.from()))
                .replace("<dst>", call.text(edge.to()))
                .replace("<linkname>", edge.name());
    }

    private static Iterator<Edge> edges(Reading reading, Block block) {
        Cid cid = block.cid();
        List<Edge> edges = cid.codec() == Multicodec.DAG_PB.code()
                ? DagPb.decode(block.data()).links().stream()
                        .map(link -> new Edge(cid, link.cid(), link.name().orElse("")))
                        .toList()
                : Links.of(block).stream().map(to -> new Edge(cid, to, "")).toList();
        reading.blocks().expect(edges.stream().map(Edge::to).toList());
        return edges.iterator();
    }
}
