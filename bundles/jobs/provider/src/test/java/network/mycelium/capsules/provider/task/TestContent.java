package network.mycelium.capsules.provider.task;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.job.JobRequest;
import network.mycelium.capsules.runner.Program;
import network.mycelium.ipfs.ContentHolder;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.node.Fakes;

/// A content store in memory. Its entries may declare any size, as those of another member can.
public final class TestContent {
    public final Set<Cid> pinned = ConcurrentHashMap.newKeySet();
    /// Content that no member sends.
    public final Set<Cid> lost = new HashSet<>();
    /// Content that only other members store.
    public final Set<Cid> remote = new HashSet<>();

    private final Map<Cid, ContentStore.Entry> entries = new HashMap<>();
    private final Map<Cid, String> blocks = new HashMap<>();
    private final Map<Cid, List<ContentStore.Entry>> children = new HashMap<>();

    public final ContentStore store = Fakes.of(
            ContentStore.class,
            Map.of(
                    "stat", a -> entries.get(available(a.getFirst())),
                    "list", a -> children.get(available(a.getFirst())),
                    "block", a -> block(available(a.getFirst())),
                    "open", a -> new ByteArrayInputStream(block(available(a.getFirst()))),
                    "has", a -> !lost.contains((Cid) a.getFirst()) && !remote.contains((Cid) a.getFirst()),
                    "holder", a -> holder((String) a.getFirst())));

    public static Cid cid(String text) {
        return Cid.of(Multicodec.RAW, Multihash.digest(Multicodec.SHA2_256, text.getBytes(UTF_8)));
    }

    public static Action wasm(Cid module, Map<String, Cid> inputs, Action.Limits limits) {
        return new Action(
                Program.WASM, JobRequest.WASI, new Action.Executable(module), List.of(), Map.of(), inputs, limits, "");
    }

    public static Action image(String reference) {
        return new Action(
                Program.IMAGE,
                JobRequest.OCI,
                new Action.Image(reference),
                List.of(),
                Map.of(),
                Map.of(),
                Action.Limits.DEFAULT,
                "");
    }

    public Cid file(String text) {
        return add(text, ContentStore.Entry.Type.FILE, text.length());
    }

    public Cid fileOfSize(long bytes) {
        return add("file of " + bytes, ContentStore.Entry.Type.FILE, bytes);
    }

    public Cid link() {
        return add("link", ContentStore.Entry.Type.SYMLINK, 0);
    }

    /// A directory that declares one byte, whatever it contains.
    public Cid directory(Map<String, Cid> named) {
        return directory(new TreeMap<>(named)
                .entrySet().stream()
                        .map(one -> named(one.getKey(), one.getValue()))
                        .toList());
    }

    public Cid directory(List<ContentStore.Entry> listed) {
        Cid cid = add("directory " + blocks.size(), ContentStore.Entry.Type.DIRECTORY, 1);
        children.put(cid, listed);
        return cid;
    }

    /// A directory with this many empty files.
    public Cid directoryOf(int files) {
        Cid empty = file("");
        return directory(
                IntStream.range(0, files).mapToObj(i -> named("f" + i, empty)).toList());
    }

    public ContentStore.Entry named(String name, Cid cid) {
        ContentStore.Entry entry = entries.get(cid);
        return new ContentStore.Entry(name, cid, entry.type(), entry.bytes());
    }

    public List<ContentStore.Entry> list(Cid directory) {
        return children.get(directory);
    }

    public byte[] block(Cid cid) {
        return blocks.get(cid).getBytes(UTF_8);
    }

    private Cid add(String block, ContentStore.Entry.Type type, long bytes) {
        Cid cid = cid(block);
        blocks.put(cid, block);
        entries.put(cid, new ContentStore.Entry("", cid, type, bytes));
        return cid;
    }

    private Cid available(Object pathOrCid) throws IOException {
        Cid cid = pathOrCid instanceof Cid given
                ? given
                : Cid.parse(pathOrCid.toString().substring("/ipfs/".length()));
        if (lost.contains(cid) || !blocks.containsKey(cid)) {
            throw new IOException("No member has it");
        }
        return cid;
    }

    @SuppressWarnings("unchecked")
    private ContentHolder holder(String name) {
        return Fakes.of(
                ContentHolder.class,
                Map.of(
                        "pin", a -> pinned.add(available(a.getFirst())),
                        "unpin",
                                a -> name.equals(ContentPins.PREFIX + a.getFirst())
                                        && pinned.remove((Cid) a.getFirst()),
                        "addDirectory", a -> directory((Map<String, Cid>) a.getFirst())));
    }
}
