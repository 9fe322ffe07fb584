package network.mycelium.ram.core.flow;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import network.mycelium.ram.core.epoch.Part;

/// Parts on their way to the backup. Each path takes the next part whenever it has room, so a fast one takes more.
///
/// A path keeps the order of its parts. A part that a later one on its path has overtaken is lost, and is sent again.
/// So are the parts of a stalled path, if other paths exist. A part stays in memory until the backup has received it.
///
/// One thread at a time; time in microseconds.
public final class Outbox {
    /// A path counts as stalled after this time, if parts normally arrive in quick succession.
    private static final long STALL = 150_000;
    /// Where both nodes are busy it is so many times what lies between two parts, and not more than that.
    private static final long GAPS = 4;

    private static final long MOST_STALL = 1_000_000;

    private record Key(long epoch, int number) {
        static Key of(Part part) {
            return new Key(part.epoch(), part.number());
        }
    }

    private record Sent(Key part, int bytes) {}

    private static final class Path {
        private final Deque<Sent> sent = new ArrayDeque<>();
        private long bytes;
        private long heard;
    }

    private final Map<Key, Part> open = new HashMap<>();
    private final Deque<Key> waiting = new ArrayDeque<>();
    private final Map<Integer, Path> paths = new HashMap<>();
    private long bytes;
    private long again;
    /// Between two parts that a path brought: the longest of late, which fades.
    private long gap;

    /// Takes a part, and its memory.
    public void add(Part part) {
        open.put(Key.of(part), part);
        waiting.add(Key.of(part));
        bytes += part.bytes();
    }

    /// Bytes that the backup has not received.
    public long bytes() {
        return bytes;
    }

    /// How many parts were sent once more.
    public long again() {
        return again;
    }

    /// What a path takes now.
    ///
    /// @param window bytes that may be under way on it
    public Optional<Part> next(int number, long window, long now) {
        Path path = paths.computeIfAbsent(number, n -> new Path());
        Part part = null;
        while (part == null && !waiting.isEmpty() && (path.bytes == 0 || path.bytes < window)) {
            part = open.get(waiting.poll());
        }
        if (part != null) {
            path.heard = path.sent.isEmpty() ? now : path.heard;
            path.sent.add(new Sent(Key.of(part), part.bytes()));
            path.bytes += part.bytes();
        }
        return Optional.ofNullable(part);
    }

    /// The backup received a part.
    ///
    /// @return how many parts the path lost before it
    public int received(int number, long epoch, int place, long now) {
        var key = new Key(epoch, place);
        Part received = open.remove(key);
        Path path = paths.get(number);
        int lost = 0;
        if (path != null && path.sent.stream().map(Sent::part).anyMatch(key::equals)) {
            gap = Math.max(now - path.heard, gap * 7 / 8);
            path.heard = now;
            List<Sent> before = new ArrayList<>();
            Sent sent;
            do {
                sent = path.sent.remove();
                path.bytes -= sent.bytes();
                before.add(sent);
            } while (!sent.part().equals(key));
            lost = repeat(before);
        }
        if (received != null) {
            bytes -= received.bytes();
            received.payload().free();
        }
        return lost;
    }

    /// A path is gone: what it had goes by others.
    ///
    /// @return how many parts
    public int lost(int number) {
        Path path = paths.remove(number);
        return path == null ? 0 : repeat(List.copyOf(path.sent));
    }

    /// The first ones go first again.
    private int repeat(List<Sent> parts) {
        List<Key> missing =
                parts.stream().map(Sent::part).filter(open::containsKey).toList();
        missing.reversed().forEach(waiting::addFirst);
        again += missing.size();
        return missing.size();
    }

    /// Resends the parts of stalled paths. Parts that were never sent go first, while another path delivers them.
    /// Call this periodically.
    ///
    /// @return how many parts, for each of those paths
    public Map<Integer, Integer> stalled(long now) {
        long most = Math.clamp(GAPS * gap, STALL, MOST_STALL);
        if (!waiting.isEmpty() && paths.values().stream().anyMatch(path -> now - path.heard < most)) {
            return Map.of();
        }
        return paths.entrySet().stream()
                .filter(path -> !path.getValue().sent.isEmpty() && now - path.getValue().heard >= most)
                .map(Map.Entry::getKey)
                .toList()
                .stream()
                .collect(Collectors.toMap(path -> path, this::lost));
    }

    /// Gives all memory back.
    public void clear() {
        open.values().forEach(part -> part.payload().free());
        open.clear();
        waiting.clear();
        paths.clear();
        bytes = 0;
    }
}
