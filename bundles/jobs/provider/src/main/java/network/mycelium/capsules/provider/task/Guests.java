package network.mycelium.capsules.provider.task;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.core.job.Agreement;
import network.mycelium.capsules.core.job.Commitment;
import network.mycelium.files.Sha256;
import network.mycelium.ipfs.ContentSharing;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.ipfs.ExportSet;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;

/// The rules for tasks that guests run or submit.
public final class Guests {
    private Guests() {}

    /// How many guests may run one task of a job. A job with dependencies would show them the capsules of other jobs.
    public static int permitted(JobBody job) {
        return Actions.isWasm(job.action()) && job.dependencies().isEmpty() ? Agreement.maxGuests(job.verify()) : 0;
    }

    /// The program and the inputs of a task, in a fixed order.
    public static List<Cid> inputs(TaskOrder order) {
        Action action = order.task().action();
        List<Cid> roots = new ArrayList<>();
        if (action.program() instanceof Action.Executable(Cid module)) {
            roots.add(module);
        }
        roots.addAll(new TreeMap<>(action.inputs()).values());
        return roots;
    }

    /// Content that a peer may download from this node.
    public interface Shown extends AutoCloseable {
        Shown NONE = () -> {};

        @Override
        void close();
    }

    /// Lets a guest download content until the result is closed. Other members may anyway.
    ///
    /// @throws IOException also if the content is marked as not to be exported
    public static Shown show(
            JobMembers members, Supplier<Optional<ContentSharing>> sharing, PeerId peer, List<Cid> roots)
            throws IOException {
        if (!members.isGuest(peer)) {
            return Shown.NONE;
        }
        ContentSharing ipfs = sharing.get().orElseThrow(() -> new IOException("The component ipfs is not ready."));
        ExportSet blocks = ipfs.exportSet();
        try {
            for (Cid root : roots) {
                blocks.add(root);
            }
        } catch (IOException | RuntimeException e) {
            blocks.close();
            throw e;
        }
        AutoCloseable view = ipfs.showToGuests((guest, block) -> guest.equals(peer) && blocks.contains(block));
        return () -> {
            blocks.close();
            try {
                view.close();
            } catch (Exception e) {
                throw new IllegalStateException("The content stays registered for " + peer, e);
            }
        };
    }

    /// A hash that only someone with the whole program and inputs can compute. Without it, a guest could name any CID
    /// as an input, and read the content from the output.
    public static byte[] possession(ContentStore content, PeerId guest, TaskOrder order) throws IOException {
        MessageDigest digest = Sha256.start();
        digest.update(Commitment.field("mycelium-job-possession".getBytes(UTF_8)));
        digest.update(Commitment.field(guest.bytes()));
        for (Cid root : inputs(order)) {
            Deque<ContentStore.Entry> open = new ArrayDeque<>(List.of(content.stat(ContentTrees.path(root))));
            while (!open.isEmpty()) {
                ContentStore.Entry entry = open.removeFirst();
                digest.update(Commitment.field(content.block(entry.cid())));
                if (entry.type() == ContentStore.Entry.Type.DIRECTORY) {
                    open.addAll(content.list(ContentTrees.path(entry.cid())));
                } else if (entry.type() == ContentStore.Entry.Type.FILE) {
                    try (InputStream in = content.open(ContentTrees.path(entry.cid()))) {
                        in.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
                    }
                }
            }
        }
        return digest.digest();
    }
}
