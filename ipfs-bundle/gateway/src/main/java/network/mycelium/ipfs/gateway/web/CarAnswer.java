package network.mycelium.ipfs.gateway.web;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.ipfs.content.dag.DagWalk;
import network.mycelium.ipfs.content.dag.DagWalk.Scope;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.BlockSource;
import network.mycelium.ipfs.core.car.CarWriter;
import network.mycelium.ipfs.core.unixfs.UnixFs;
import network.mycelium.ipfs.core.unixfs.UnixFsReader;
import network.mycelium.ipfs.gateway.blocks.DeferredOutput;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.support.http.HttpException;
import network.mycelium.support.http.Query;

/// Blocks for a client that checks them itself (ipfs/specs: trustless-gateway): those that prove where the path leads,
/// then those of what is there. If a block is missing after the status was sent, the connection is cut.
record CarAnswer(Asked asked) {
    void give(Map<String, String> parameters) throws IOException {
        Query query = asked.request().query();
        if (!option(query, parameters, "version").orElse("1").equals("1")) {
            throw new HttpException(400, "Archives have the version 1 here");
        }
        String order = option(query, parameters, "order").orElse("dfs");
        if (!order.equals("dfs") && !order.equals("unk")) {
            throw new HttpException(400, "Archives have the order dfs here, not " + order);
        }
        String duplicates = option(query, parameters, "dups").orElse("n");
        if (!duplicates.equals("y") && !duplicates.equals("n")) {
            throw new HttpException(400, "Duplicates are asked for by y or n, not " + duplicates);
        }
        Optional<String> bytes = query.text("entity-bytes");
        if (bytes.isPresent()) {
            ByteRange.checked(bytes.get());
        }
        Scope scope = scope(query, bytes.isPresent());
        give(scope, bytes, duplicates.equals("y"));
    }

    private static Optional<String> option(Query query, Map<String, String> parameters, String name) {
        return query.text("car-" + name).or(() -> Optional.ofNullable(parameters.get(name)));
    }

    private static Scope scope(Query query, boolean isPart) throws HttpException {
        return switch (query.text("dag-scope").orElse(isPart ? "entity" : "all")) {
            case "block" -> Scope.BLOCK;
            case "entity" -> Scope.ENTITY;
            case "all" -> isPart ? Scope.ENTITY : Scope.ALL;
            default -> throw new HttpException(400, "dag-scope is block, entity or all");
        };
    }

    private void give(Scope scope, Optional<String> bytes, boolean duplicates) throws IOException {
        Set<Cid> way = new LinkedHashSet<>();
        BlockSource source = asked.blocks();
        BlockSource noting = cid -> {
            way.add(cid);
            return source.get(cid);
        };
        Cid end = asked.resolve(noting).cid();
        way.remove(end);
        // A missing root has to be told before the answer begins.
        Block first = source.get(end);
        Optional<ByteRange> part = bytes.isPresent() ? part(first, bytes.get()) : Optional.empty();
        String tag = "W/\"%s.car.%s.%s.%s.%s\""
                .formatted(
                        asked.site().root(),
                        end,
                        scope.name().toLowerCase(Locale.ROOT),
                        bytes.orElse("").replace('*', '-').replace(':', '_'),
                        duplicates ? "y" : "n");
        asked.request()
                .set("Content-Type", "application/vnd.ipld.car; version=1; order=dfs; dups=" + (duplicates ? "y" : "n"))
                .set("Accept-Ranges", "none")
                .set("X-Content-Type-Options", "nosniff");
        asked.disposition(true, asked.site().root() + ".car");
        if (asked.isKnown(tag)) {
            return;
        }
        var to = new DeferredOutput(() -> asked.request().answer(200, -1));
        if (!asked.request().isHead()) {
            write(new BufferedOutputStream(to, 32 << 10), way, end, scope, part, duplicates);
        }
        to.finish();
    }

    /// @return empty if it is no file: then the range does not count
    private Optional<ByteRange> part(Block block, String bytes) throws IOException {
        if (block.cid().codec() != Multicodec.RAW.code() && block.cid().codec() != Multicodec.DAG_PB.code()) {
            return Optional.empty();
        }
        UnixFsReader.Stat stat = new UnixFsReader(asked.blocks()).stat(block.cid());
        return stat.type() == UnixFs.Type.FILE ? Optional.of(ByteRange.ofEntity(bytes, stat.size())) : Optional.empty();
    }

    private void write(
            OutputStream out, Set<Cid> way, Cid end, Scope scope, Optional<ByteRange> part, boolean duplicates)
            throws IOException {
        var car = new CarWriter(out, List.of(end));
        var walk = new DagWalk(asked.blocks(), car::put, duplicates);
        for (Cid cid : way) {
            walk.single(cid);
        }
        if (part.isEmpty()) {
            walk.walk(end, scope);
        } else if (part.get().length() == 0) {
            walk.walk(end, Scope.BLOCK);
        } else {
            walk.part(end, part.get().from(), part.get().to());
        }
        out.flush();
    }
}
