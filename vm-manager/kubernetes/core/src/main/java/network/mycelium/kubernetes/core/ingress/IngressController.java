package network.mycelium.kubernetes.core.ingress;

import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.api.DeleteOptions;
import network.mycelium.kubernetes.core.api.ObjectApi;
import network.mycelium.kubernetes.core.api.WriteOptions;
import network.mycelium.kubernetes.core.object.FieldValidation;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.store.ControllerWrites;
import network.mycelium.kubernetes.core.store.ObjectChange;
import network.mycelium.kubernetes.core.store.ObjectView;

/// Runs Traefik while any Ingress exists, keeps its configuration current, and writes the status of each Ingress. The
/// Deployment and the Service are only created, so operators can change them. One operator node runs it at a time.
public final class IngressController {
    private static final WriteOptions OPTIONS =
            new WriteOptions("ingress-controller", false, true, FieldValidation.STRICT, false, _ -> {});
    private static final List<String> ADDRESSES = List.of("status", "loadBalancer");

    private final ObjectApi api;
    private final ObjectView view;
    private final ControllerWrites writes;
    private final InstantSource clock;

    public IngressController(ObjectApi api, ControllerWrites writes, InstantSource clock) {
        this.api = api;
        this.view = api.view();
        this.writes = writes;
        this.clock = clock;
    }

    /// Whether a change may require a pass.
    public static boolean isRelevant(ObjectChange change) {
        return switch (change.key().kind()) {
            case INGRESS, SERVICE, SECRET -> true;
            default -> change.key().equals(TraefikObjects.key(Kind.DEPLOYMENT));
        };
    }

    /// Whether there is neither an Ingress nor anything to remove.
    public boolean isIdle() {
        return view.list(Kind.INGRESS, "").isEmpty() && deployed().isEmpty();
    }

    private List<Kind> deployed() {
        return Stream.of(Kind.SERVICE, Kind.DEPLOYMENT, Kind.SECRET)
                .filter(kind -> traefik(kind).filter(TraefikObjects::isOwn).isPresent())
                .toList();
    }

    /// Writes only what differs.
    public void pass() {
        var config = new TraefikConfig(view);
        if (config.ingresses().isEmpty()) {
            deployed().forEach(kind -> api.delete(TraefikObjects.key(kind), DeleteOptions.BACKGROUND));
        } else {
            deploy(config);
        }
        JsonObject addresses = isAvailable()
                ? traefik(Kind.SERVICE).orElse(JsonObject.EMPTY).child("status", "loadBalancer")
                : JsonObject.EMPTY;
        for (JsonObject ingress : view.list(Kind.INGRESS, "")) {
            JsonObject wanted = IngressRules.isServed(ingress) ? forIngress(addresses) : JsonObject.EMPTY;
            writes.modify(ObjectKey.of(ingress), current -> current.withAt(ADDRESSES, wanted));
        }
        config.problems()
                .forEach((key, problems) -> view.get(key)
                        .ifPresent(ingress -> problems.forEach(problem -> writes.ensure(event(ingress, problem)))));
    }

    /// What keeps Ingresses from working, each after the name of its object. It writes nothing.
    public List<String> problems() {
        var config = new TraefikConfig(view);
        List<String> all = new ArrayList<>();
        config.problems()
                .forEach((key, problems) ->
                        problems.forEach(problem -> all.add("Ingress %s: %s".formatted(key.position(), problem))));
        if (!config.ingresses().isEmpty() && !isAvailable()) {
            all.add("Deployment %s has no ready pod"
                    .formatted(TraefikObjects.key(Kind.DEPLOYMENT).position()));
        }
        return all;
    }

    private void deploy(TraefikConfig config) {
        JsonObject secret = TraefikObjects.secret(config.text());
        if (traefik(Kind.SECRET)
                .filter(stored -> stored.child("data").equals(secret.child("data")))
                .isEmpty()) {
            api.apply(ObjectKey.of(secret), "", secret, OPTIONS);
        }
        for (JsonObject object : List.of(TraefikObjects.deployment(), TraefikObjects.service())) {
            ObjectKey key = ObjectKey.of(object);
            if (view.get(key).isEmpty()) {
                api.create(key.kind(), key.namespace(), object, OPTIONS);
            }
        }
    }

    private Optional<JsonObject> traefik(Kind kind) {
        return view.get(TraefikObjects.key(kind));
    }

    private boolean isAvailable() {
        return traefik(Kind.DEPLOYMENT).orElse(JsonObject.EMPTY).number("status", "availableReplicas") > 0;
    }

    /// The addresses of a Service have fields that those of an Ingress lack.
    private static JsonObject forIngress(JsonObject addresses) {
        List<JsonObject> entries = addresses.children("ingress").stream()
                .map(entry -> object("ip", entry.at("ip"), "hostname", entry.at("hostname")))
                .toList();
        return object("ingress", entries.isEmpty() ? null : entries);
    }

    /// The same problem has the same name, so it is reported once.
    private JsonObject event(JsonObject ingress, String problem) {
        String name = "ingress." + HexFormat.of().toHexDigits((Metadata.uid(ingress) + problem).hashCode());
        return Kind.EVENT
                .newObject(Metadata.namespace(ingress), name)
                .with(
                        "involvedObject",
                        object(
                                "apiVersion", Kind.INGRESS.apiVersion(),
                                "kind", Kind.INGRESS.kindName(),
                                "namespace", Metadata.namespace(ingress),
                                "name", Metadata.name(ingress),
                                "uid", Metadata.uid(ingress)))
                .with("type", "Warning")
                .with("reason", "InvalidRoute")
                .with("message", problem)
                .with("count", 1)
                .with("source", object("component", OPTIONS.manager()))
                .with("firstTimestamp", clock.instant())
                .with("lastTimestamp", clock.instant());
    }
}
