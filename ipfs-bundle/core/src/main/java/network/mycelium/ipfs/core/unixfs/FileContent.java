package network.mycelium.ipfs.core.unixfs;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import network.mycelium.ipfs.core.BlockSource;
import network.mycelium.ipfs.core.ipld.DagPb.Link;
import network.mycelium.ipfs.core.unixfs.UnixFs.Type;
import network.mycelium.libp2p.multiformats.Cid;

/// A part of a file, leaf by leaf. It tells its source what comes next, so that it may be fetched meanwhile. Only
/// blocks that have something of the part are asked for. One thread at a time.
public final class FileContent {
    /// A file of 2^60 bytes has eight levels.
    private static final int MAX_DEPTH = 64;
    /// How many blocks are announced ahead.
    private static final int AHEAD = 32;

    /// Bytes of the content that lie together.
    ///
    /// @param data not copied
    public record Part(byte[] data, int offset, int length) {
        public void writeTo(OutputStream out) throws IOException {
            out.write(data, offset, length);
        }
    }

    /// A node whose children are being read.
    private static final class Step {
        private final List<Link> links;
        private final List<Long> sizes;
        /// Relative to the first byte of this node, as `begin`.
        private final long from;
        private final long to;
        private int next;
        private long begin;
        private int announced;
        private long announcedEnd;

        private Step(UnixFsReader.Node node, long own, long from, long to) {
            this.links = node.links().links();
            this.sizes = node.data().sizes();
            this.begin = own;
            this.announcedEnd = own;
            this.from = from;
            this.to = to;
        }

        private boolean isDone() {
            return next == sizes.size() || begin >= to;
        }

        private void announce(BlockSource source) {
            if (announced - next > AHEAD / 2) {
                return;
            }
            List<Cid> more = new ArrayList<>();
            for (; announced < Math.min(sizes.size(), next + AHEAD) && announcedEnd < to; announced++) {
                if (announced >= next) {
                    more.add(links.get(announced).cid());
                }
                announcedEnd += sizes.get(announced);
            }
            if (!more.isEmpty()) {
                source.expect(more);
            }
        }
    }

    private final BlockSource source;
    private final UnixFsReader reader;
    private final Deque<Step> way = new ArrayDeque<>();
    private Optional<Part> first;

    /// @param size what the file says that it has
    FileContent(BlockSource source, UnixFsReader reader, Cid file, long size, long from, long to) throws IOException {
        this.source = source;
        this.reader = reader;
        this.first = from < to ? enter(file, size, from, to) : Optional.empty();
    }

    /// The next bytes.
    ///
    /// @return never without any; nothing at the end
    /// @throws IOException if a block cannot be had, or is not what was said of it
    public Optional<Part> next() throws IOException {
        if (first.isPresent()) {
            Optional<Part> found = first;
            first = Optional.empty();
            return found;
        }
        while (!way.isEmpty()) {
            Step step = way.peek();
            if (step.isDone()) {
                way.pop();
                continue;
            }
            long begin = step.begin;
            long size = step.sizes.get(step.next);
            if (begin + size > step.from && size > 0) {
                step.announce(source);
            }
            Cid child = step.links.get(step.next++).cid();
            step.begin += size;
            long from = Math.max(0, step.from - begin);
            long to = Math.min(size, step.to - begin);
            if (from < to) {
                Optional<Part> found = enter(child, size, from, to);
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    /// Goes to a node, and gives what it has of the content itself.
    private Optional<Part> enter(Cid cid, long size, long from, long to) throws IOException {
        if (way.size() > MAX_DEPTH) {
            throw UnixFsReader.wrong(cid, "it is more than %d blocks deep".formatted(MAX_DEPTH));
        }
        if (UnixFsReader.isRaw(cid)) {
            byte[] data = source.get(cid).data();
            if (data.length != size) {
                throw UnixFsReader.wrong(cid, "its length differs from the declared one");
            }
            return part(data, from, to);
        }
        UnixFsReader.Node node = reader.node(cid);
        if (node.data().type() != Type.FILE && node.data().type() != Type.RAW) {
            throw UnixFsReader.wrong(cid, "it is not a file");
        }
        if (UnixFsReader.size(cid, node) != size) {
            throw UnixFsReader.wrong(cid, "its length differs from the declared one");
        }
        byte[] own = node.data().data().orElse(new byte[0]);
        way.push(new Step(node, own.length, from, to));
        return part(own, from, to);
    }

    private static Optional<Part> part(byte[] data, long from, long to) {
        if (from >= data.length) {
            return Optional.empty();
        }
        return Optional.of(new Part(data, (int) from, (int) (Math.min(to, data.length) - from)));
    }
}
