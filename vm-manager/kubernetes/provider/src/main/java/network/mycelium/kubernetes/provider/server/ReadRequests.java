package network.mycelium.kubernetes.provider.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.kubernetes.core.api.Scales;
import network.mycelium.kubernetes.core.api.Selection;
import network.mycelium.kubernetes.core.object.FieldSelector;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.LabelSelector;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.store.CachedStore;

/// Serves get and list.
record ReadRequests(CachedStore store, InstantSource clock) {
    private static final int CHUNK_CHARACTERS = 32 << 10;
    private static final Duration CATCH_UP = Duration.ofSeconds(3);

    void get(ApiRequest request, ResourcePath route) throws IOException {
        Presentation presentation = Presentation.of(request);
        JsonObject object = require(request, route);
        request.send(
                200,
                route.subresource().equals("scale")
                        ? Scales.of(object)
                        : presentation.single(route.kind(), object, clock.instant()));
    }

    JsonObject require(ApiRequest request, ResourcePath route) {
        refresh(request, route.kind());
        return store.get(route.key()).orElseThrow(() -> StatusException.notFound(route.key()));
    }

    /// Brings the view up to the version that a request asks for. Without a majority it stays as it is.
    void refresh(ApiRequest request, Kind kind) {
        long wanted = request.number("resourceVersion");
        if (wanted > 0) {
            awaitRevision(wanted);
        } else if (request.parameter("resourceVersion").isEmpty()) {
            try {
                store.sync();
            } catch (StatusException e) {
                request.warn("this response may be stale: " + e.getMessage());
            }
        }
        store.requireComplete(kind);
    }

    private void awaitRevision(long wanted) {
        try {
            if (!store.cache().awaitRevision(wanted, CATCH_UP)) {
                throw new StatusException(
                        504,
                        "Timeout",
                        "Timeout: Too large resource version: %d, current: %d".formatted(wanted, store.revision()),
                        JsonObject.object(
                                "causes",
                                List.of(JsonObject.object(
                                        "reason",
                                        "ResourceVersionTooLarge",
                                        "message",
                                        "Too large resource version"))));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw StatusException.unavailable("the server is stopping");
        }
    }

    /// For a route with a name, it selects that object.
    static Selection selection(ApiRequest request, ResourcePath route) {
        List<FieldSelector.Term> terms =
                new ArrayList<>(FieldSelector.parse(route.kind(), request.parameter("fieldSelector"))
                        .terms());
        if (!route.name().isEmpty()) {
            terms.add(new FieldSelector.Term(List.of("metadata", "name"), true, route.name()));
        }
        return new Selection(
                route.kind(),
                route.namespace(),
                LabelSelector.parse(request.parameter("labelSelector")),
                new FieldSelector(terms));
    }

    void list(ApiRequest request, ResourcePath route) throws IOException {
        Presentation presentation = Presentation.of(request);
        Selection selection = selection(request, route);
        refresh(request, route.kind());
        long exact = request.parameter("resourceVersionMatch").equals("Exact") ? request.number("resourceVersion") : 0;
        Selection.Page page =
                selection.list(store.cache(), exact, request.number("limit"), request.parameter("continue"));
        boolean counted = page.remaining() > 0
                && selection.labels().requirements().isEmpty()
                && selection.fields().terms().isEmpty();
        JsonObject metadata = JsonObject.object(
                "resourceVersion", Long.toString(page.revision()),
                "continue", page.next().isEmpty() ? null : page.next(),
                "remainingItemCount", counted ? page.remaining() : null);
        sendList(request, presentation, route.kind(), metadata, page.items());
    }

    /// Sends a long list in chunks, so that its text is never in memory as a whole.
    void sendList(ApiRequest request, Presentation presentation, Kind kind, JsonObject metadata, List<JsonObject> items)
            throws IOException {
        var text = new StringBuilder(presentation.envelope(kind, metadata).toString());
        text.setLength(text.length() - 1);
        text.append(",\"").append(presentation.itemsField()).append("\":[");
        Instant now = clock.instant();
        OutputStream out = null;
        String separator = "";
        for (JsonObject item : items) {
            presentation.item(kind, item, now).appendTo(text.append(separator));
            separator = ",";
            if (text.length() >= CHUNK_CHARACTERS) {
                out = out == null ? request.stream() : out;
                out.write(text.toString().getBytes(UTF_8));
                text.setLength(0);
            }
        }
        byte[] rest = text.append("]}\n").toString().getBytes(UTF_8);
        if (out == null) {
            request.send(200, ApiRequest.JSON, rest);
        } else {
            out.write(rest);
        }
    }
}
