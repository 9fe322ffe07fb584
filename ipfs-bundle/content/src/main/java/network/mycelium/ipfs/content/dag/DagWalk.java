package network.mycelium.ipfs.content.dag;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.BlockSink;
import network.mycelium.ipfs.core.BlockSource;
import network.mycelium.ipfs.core.ipld.DagPb;
import network.mycelium.ipfs.core.ipld.Links;
import network.mycelium.ipfs.core.unixfs.UnixFs;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;

/// Gives the blocks of a DAG to a sink: each before those below it, from the first link to the last. Its memory depends
/// neither on the depth of the DAG nor on how often its parts are linked. For one thread.
public final class DagWalk {
    /// How much is given of what is below a block (IPIP-0402).
    public enum Scope {
        /// That block alone.
        BLOCK,
        /// What a file or a directory is made of, without what the directory has.
        ENTITY,
        ALL
    }

    /// Links that wait for their turn, about 100 bytes each.
    private static final int MAX_WAITING = 200_000;
    /// Announced to the source at once.
    private static final int AHEAD = 32;

    /// @param from first byte that is wanted of a file, from the beginning of this node on
    /// @param to the one after the last
    /// @param whole whether nothing of the node is left out
    private record Step(Cid cid, long from, long to, boolean whole) {}

    private final BlockSource source;
    private final BlockSink sink;
    private final boolean duplicates;
    private final SeenBlocks seen = new SeenBlocks();
    private final Deque<Step> waiting = new ArrayDeque<>();

    /// @param duplicates whether a block is given as often as it is met
    public DagWalk(BlockSource source, BlockSink sink, boolean duplicates) {
        this.source = source;
        this.sink = sink;
        this.duplicates = duplicates;
    }

    /// One block, without those below it.
    public void single(Cid cid) throws IOException {
        give(source.get(cid));
    }

    /// @throws IOException if a block cannot be had, or is not what its name says
    public void walk(Cid root, Scope scope) throws IOException {
        walk(root, scope, 0, Long.MAX_VALUE);
    }

    /// What has a part of a file, as [Scope#ENTITY].
    ///
    /// @param to the byte after the last one that is wanted
    public void part(Cid file, long from, long to) throws IOException {
        walk(file, Scope.ENTITY, from, to);
    }

    private void walk(Cid root, Scope scope, long from, long to) throws IOException {
        waiting.push(new Step(root, from, to, from == 0 && to == Long.MAX_VALUE));
        while (!waiting.isEmpty()) {
            Step step = waiting.pop();
            Block block = source.get(step.cid());
            give(block);
            boolean known = !duplicates && step.whole() && !seen.add(block.cid().hash(), 1);
            if (known || scope == Scope.BLOCK) {
                continue;
            }
            List<Step> below = below(block, scope, step);
            if (waiting.size() + below.size() > MAX_WAITING) {
                throw new IOException("%s links to too many blocks".formatted(block.cid()));
            }
            source.expect(below.stream().limit(AHEAD).map(Step::cid).toList());
            below.reversed().forEach(waiting::push);
        }
    }

    private void give(Block block) throws IOException {
        // What a CID says itself is no block of an archive.
        boolean identity = block.cid().hash().code() == Multicodec.IDENTITY.code();
        if (!identity && (duplicates || seen.add(block.cid().hash(), 0))) {
            sink.put(block);
        }
    }

    private static List<Step> below(Block block, Scope scope, Step step) throws IOException {
        try {
            if (scope == Scope.ALL) {
                Links.requireKnown(block.cid());
                return Links.of(block).stream()
                        .map(cid -> new Step(cid, 0, Long.MAX_VALUE, true))
                        .toList();
            }
            return block.cid().codec() == Multicodec.DAG_PB.code()
                    ? entity(DagPb.decode(block.data()), step)
                    : List.of();
        } catch (IllegalArgumentException e) {
            throw new IOException("%s is damaged: %s".formatted(block.cid(), e.getMessage()), e);
        }
    }

    private static List<Step> entity(DagPb node, Step step) {
        if (node.data().isEmpty()) {
            return List.of();
        }
        UnixFs data = UnixFs.decode(node.data().get());
        return switch (data.type()) {
            case FILE, RAW -> parts(node, data, step);
            case HAMT_SHARD -> {
                int prefix = Long.toHexString(data.fanout().orElse(256) - 1).length();
                yield node.links().stream()
                        .filter(link -> link.name().orElse("").length() == prefix)
                        .map(link -> new Step(link.cid(), 0, Long.MAX_VALUE, true))
                        .toList();
            }
            default -> List.of();
        };
    }

    /// The parts of a file that have something of what is wanted.
    private static List<Step> parts(DagPb node, UnixFs data, Step step) {
        if (data.sizes().size() != node.links().size()) {
            throw new IllegalArgumentException("it lacks the size of a part");
        }
        List<Step> found = new ArrayList<>();
        long begin = data.data().map(own -> own.length).orElse(0);
        for (int i = 0; i < node.links().size() && begin < step.to() && begin >= 0; i++) {
            long size = data.sizes().get(i);
            long from = Math.max(0, step.from() - begin);
            long to = Math.min(size, step.to() - begin);
            if (from < to || step.whole()) {
                boolean whole = from == 0 && to == size;
                found.add(new Step(node.links().get(i).cid(), from, whole ? Long.MAX_VALUE : to, whole));
            }
            begin += size;
        }
        return found;
    }
}
