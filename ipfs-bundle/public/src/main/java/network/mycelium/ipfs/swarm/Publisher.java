package network.mycelium.ipfs.swarm;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import network.mycelium.ipfs.ContentSharing;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.ipfs.ExportSet;
import network.mycelium.ipfs.swarm.PublicationStates.Stage;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.support.loop.ControlLoop;

/// Makes the served content follow the marks: it pins and exports marked roots, and withdraws all others. A withdrawal
/// has its own loop, so that it never waits for a download. Thread-safe.
final class Publisher {
    private static final String HOLDER = "ipfs-public/";
    private static final Duration RETRY = Duration.ofSeconds(10);
    private static final Set<Stage> FETCHING = Set.of(Stage.FETCHING);

    private final PublicationMarks marks;
    private final ContentStore content;
    private final ExportSet exported;
    private final PublicationStates states = new PublicationStates(System::nanoTime);
    private final AtomicBoolean needsCheck = new AtomicBoolean();
    private final ControlLoop following = ControlLoop.adaptive("ipfs-public marks", RETRY, () -> {
        follow();
        return ControlLoop.UNTIL_WOKEN;
    });
    private final ControlLoop fetching = ControlLoop.adaptive("ipfs-public content", RETRY, this::fetch);
    private final ControlLoop announcing;

    Publisher(
            PublicationMarks marks, ContentStore content, ContentSharing sharing, ExportSet exported, PublicHost host) {
        this.marks = marks;
        this.content = content;
        this.exported = exported;
        this.announcing =
                ControlLoop.adaptive("ipfs-public announcer", RETRY, new Announcer(host, sharing, states)::pass);
    }

    void start() {
        following.start();
        fetching.delayed().start();
        announcing.start();
    }

    PublicationStates states() {
        return states;
    }

    /// Marks of either kind may have changed. Never blocks.
    void marksChanged() {
        needsCheck.set(true);
        following.wake();
    }

    /// Announces all publications again. Never blocks.
    void rejoined() {
        states.repeat(_ -> true);
        announcing.wake();
    }

    /// Retries a publication now, or announces it again. Never blocks.
    void repeat(Publication what) {
        states.repeat(what::equals);
        fetching.wake();
        announcing.wake();
    }

    /// Lets the announcer look for changed addresses and due publications. Never blocks.
    void wakeAnnouncer() {
        announcing.wake();
    }

    /// Reads the marks. When it returns, no unmarked root is served.
    synchronized void follow() throws IOException {
        Set<Publication> marked = marks.all().orElse(Set.of());
        states.retain(marked);
        exported.roots().stream()
                .filter(root -> !marked.contains(new Publication.Root(root)))
                .forEach(exported::remove);
        fetching.wake();
        announcing.wake();
    }

    private Duration fetch() throws IOException {
        if (needsCheck.getAndSet(false)) {
            exported.roots().forEach(this::export);
            Set<Cid> served = exported.roots();
            states.repeat(what -> what instanceof Publication.Root(Cid root) && !served.contains(root));
        }
        releaseUnmarked(marks, content);
        for (Publication what : states.due(FETCHING)) {
            if (what instanceof Publication.Root(Cid root) && states.has(what) && !fetching.isClosed()) {
                try {
                    content.holder(HOLDER + root).pin(root);
                    export(root);
                } catch (IOException e) {
                    states.notServed(what, e.getMessage());
                }
            }
        }
        return states.untilDue(FETCHING);
    }

    private void export(Cid root) {
        var what = new Publication.Root(root);
        try {
            if (states.has(what)) {
                exported.add(root);
            }
        } catch (IOException e) {
            states.notServed(what, e.getMessage());
            return;
        }
        synchronized (this) {
            // The mark may have been removed meanwhile.
            if (!states.has(what)) {
                exported.remove(root);
            } else if (exported.roots().contains(root)) {
                states.served(what);
            }
        }
        announcing.wake();
    }

    /// Removes the pins of roots that are no longer marked. Unknown marks remove nothing.
    static void releaseUnmarked(PublicationMarks marks, ContentStore content) throws IOException {
        Optional<Set<Publication>> marked = marks.all();
        if (marked.isPresent()) {
            for (String holder : content.holders(HOLDER)) {
                Cid root = Cid.parse(holder.substring(HOLDER.length()));
                if (!marked.get().contains(new Publication.Root(root))) {
                    content.holder(holder).unpin(root);
                }
            }
        }
    }

    void stop() throws InterruptedException {
        List<ControlLoop> loops = List.of(following, fetching, announcing);
        loops.forEach(ControlLoop::cancel);
        for (ControlLoop loop : loops) {
            loop.join();
        }
    }
}
