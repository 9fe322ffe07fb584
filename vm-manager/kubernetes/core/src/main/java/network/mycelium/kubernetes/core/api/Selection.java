package network.mycelium.kubernetes.core.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.List;
import java.util.Optional;
import network.mycelium.kubernetes.core.object.FieldSelector;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.LabelSelector;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.store.ObjectCache;
import network.mycelium.kubernetes.core.store.ObjectChange;

/// The objects that a list, a watch or the deletion of a collection is about.
///
/// @param namespace empty for all
public record Selection(Kind kind, String namespace, LabelSelector labels, FieldSelector fields) {
    /// One response of a list.
    ///
    /// @param next the value of `continue` for the next page; empty on the last page
    /// @param remaining the matching objects after this page
    public record Page(List<JsonObject> items, long revision, String next, int remaining) {}

    /// One event of a watch.
    ///
    /// @param type `ADDED`, `MODIFIED` or `DELETED`
    public record WatchEvent(String type, JsonObject object) {}

    private boolean matches(JsonObject object) {
        return labels.matches(object.child("metadata", "labels")) && fields.matches(object);
    }

    /// All pages of a list show the revision of its first page.
    ///
    /// @param revision 0 for the current one
    /// @param limit 0 for none
    /// @param token the value of `continue`, or empty
    /// @throws StatusException Expired if that revision has left the history
    public Page list(ObjectCache cache, long revision, long limit, String token) {
        JsonObject cursor = token.isEmpty() ? JsonObject.object("rv", revision) : decode(token);
        ObjectCache.Snapshot snapshot = cache.snapshot(kind, namespace, cursor.number("rv"));
        String after = cursor.text("after");
        List<JsonObject> all = snapshot.objects().stream()
                .filter(object -> (after.isEmpty() || position(object).compareTo(after) > 0) && matches(object))
                .toList();
        if (limit <= 0 || all.size() <= limit) {
            return new Page(all, snapshot.revision(), "", 0);
        }
        List<JsonObject> items = all.subList(0, (int) limit);
        JsonObject next = JsonObject.object("rv", snapshot.revision(), "after", position(items.getLast()));
        return new Page(
                items,
                snapshot.revision(),
                Base64.getUrlEncoder().withoutPadding().encodeToString(next.toBytes()),
                all.size() - items.size());
    }

    private String position(JsonObject object) {
        return new ObjectKey(kind, Metadata.namespace(object), Metadata.name(object)).position();
    }

    private static JsonObject decode(String token) {
        try {
            JsonObject cursor =
                    JsonObject.parse(new String(Base64.getUrlDecoder().decode(token), UTF_8));
            if (cursor.number("rv") <= 0 || cursor.text("after").isEmpty()) {
                throw new IllegalArgumentException("it has no position");
            }
            return cursor;
        } catch (IllegalArgumentException e) {
            throw StatusException.badRequest("invalid continue token: continue key is not valid: " + e.getMessage());
        }
    }

    /// What a watcher sees of a change. An object that enters the selection is added, and one that leaves is deleted.
    public Optional<WatchEvent> event(ObjectChange change) {
        if (change.key().kind() != kind
                || !namespace.isEmpty() && !namespace.equals(change.key().namespace())) {
            return Optional.empty();
        }
        Optional<JsonObject> before = change.before().filter(this::matches);
        return change.after()
                .filter(this::matches)
                .map(after -> new WatchEvent(before.isPresent() ? "MODIFIED" : "ADDED", after))
                .or(() -> before.map(last -> new WatchEvent(
                        "DELETED", Metadata.with(last, "resourceVersion", Long.toString(change.revision())))));
    }
}
