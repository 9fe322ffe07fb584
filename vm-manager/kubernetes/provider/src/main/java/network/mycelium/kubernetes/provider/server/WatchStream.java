package network.mycelium.kubernetes.provider.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.kubernetes.core.api.Selection;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.store.ObjectCache;
import network.mycelium.kubernetes.core.store.ObjectChange;

/// Serves one watch. It reads the shared history at its client's pace, so a slow client delays no other. A client
/// that falls behind the history gets the status Expired.
final class WatchStream {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(30);
    private static final Duration BOOKMARK_INTERVAL = Duration.ofMinutes(1);
    private static final int CHUNK_CHARACTERS = 32 << 10;

    private final ReadRequests reads;
    private final ObjectCache cache;
    private final ApiRequest request;
    private final Presentation presentation;
    private final Selection selection;
    private final boolean bookmarks;
    private final StringBuilder pending = new StringBuilder();
    private OutputStream out;
    /// Null for a plain stream.
    private WatchSocket socket;

    private long revision;

    WatchStream(ReadRequests reads, ApiRequest request, ResourcePath route) {
        this.reads = reads;
        this.cache = reads.store().cache();
        this.request = request;
        this.presentation = Presentation.of(request);
        this.selection = ReadRequests.selection(request, route);
        this.bookmarks = request.flag("allowWatchBookmarks");
    }

    void serve() throws IOException {
        long seconds = request.number("timeoutSeconds");
        Duration timeout = seconds > 0 ? Duration.ofSeconds(Math.min(seconds, Integer.MAX_VALUE)) : DEFAULT_TIMEOUT;
        revision = request.number("resourceVersion");
        boolean explicit = !request.parameter("sendInitialEvents").isEmpty();
        boolean initial = explicit ? request.flag("sendInitialEvents") : revision == 0;
        if (initial || revision == 0) {
            reads.refresh(request, selection.kind());
        } else {
            reads.store().requireComplete(selection.kind());
        }
        long epoch = cache.epoch();
        List<JsonObject> existing = List.of();
        if (initial || revision == 0) {
            Selection.Page page = selection.list(cache, 0, 0, "");
            existing = initial ? page.items() : existing;
            revision = page.revision();
        }
        if (request.header("Upgrade").isEmpty()) {
            out = request.stream();
            sendEvents(existing, explicit && initial, epoch, timeout);
        } else {
            try (var upgraded = new WatchSocket(request)) {
                socket = upgraded;
                sendEvents(existing, explicit && initial, epoch, timeout);
            }
        }
    }

    private void sendEvents(List<JsonObject> existing, boolean markEnd, long epoch, Duration timeout)
            throws IOException {
        try {
            for (JsonObject object : existing) {
                sendObject(new Selection.WatchEvent("ADDED", object));
            }
            if (markEnd) {
                bookmark(Map.of("k8s.io/initial-events-end", "true"));
            }
            follow(epoch, System.nanoTime() + timeout.toNanos());
        } catch (StatusException e) {
            send("ERROR", e.status());
        } catch (InterruptedException e) {
            // The client has gone, or the server is stopping.
            Thread.currentThread().interrupt();
            return;
        }
        flush();
    }

    private void follow(long epoch, long end) throws IOException, InterruptedException {
        long nextBookmark = System.nanoTime() + BOOKMARK_INTERVAL.toNanos();
        while (true) {
            long reached = cache.revision();
            if (cache.epoch() != epoch) {
                throw StatusException.expired("the server has reloaded its objects; list them again");
            }
            for (ObjectChange change : cache.changesAfter(revision)) {
                Optional<Selection.WatchEvent> event = selection.event(change);
                if (event.isPresent()) {
                    sendObject(event.get());
                }
                revision = change.revision();
            }
            revision = Math.max(revision, reached);
            long now = System.nanoTime();
            if (now - end >= 0 || now - nextBookmark >= 0) {
                bookmark(null);
                nextBookmark = now + BOOKMARK_INTERVAL.toNanos();
            }
            if (now - end >= 0) {
                return;
            }
            flush();
            cache.awaitChange(revision, epoch, Duration.ofNanos(Math.min(end - now, nextBookmark - now)));
        }
    }

    private void bookmark(Map<String, String> annotations) throws IOException {
        if (bookmarks) {
            send(
                    "BOOKMARK",
                    presentation.bookmark(
                            selection.kind(),
                            JsonObject.object("resourceVersion", Long.toString(revision), "annotations", annotations)));
        }
    }

    private void sendObject(Selection.WatchEvent event) throws IOException {
        send(
                event.type(),
                presentation.single(
                        selection.kind(), event.object(), reads.clock().instant()));
    }

    private void send(String type, JsonObject object) throws IOException {
        object.appendTo(pending.append("{\"type\":\"").append(type).append("\",\"object\":"));
        pending.append("}\n");
        if (socket != null) {
            socket.send(pending.toString());
            pending.setLength(0);
        } else if (pending.length() >= CHUNK_CHARACTERS) {
            flush();
        }
    }

    private void flush() throws IOException {
        if (!pending.isEmpty()) {
            out.write(pending.toString().getBytes(UTF_8));
            pending.setLength(0);
            pending.trimToSize();
        }
    }
}
