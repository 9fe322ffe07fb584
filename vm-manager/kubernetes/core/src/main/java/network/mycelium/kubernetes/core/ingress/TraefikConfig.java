package network.mycelium.kubernetes.core.ingress;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.store.ObjectView;

/// The file of Traefik's file provider for all Ingresses. Equal objects give equal text.
final class TraefikConfig {
    private static final Pattern PEM =
            Pattern.compile("-----BEGIN [A-Z ]{1,40}-----[A-Za-z0-9+/=\\s]++-----END [A-Z ]{1,40}-----");
    /// Has no servers, so that a route to a missing backend gets 503 and does not reach another route's backend.
    private static final String UNAVAILABLE = "unavailable";

    private final ObjectView view;
    private final List<JsonObject> ingresses;
    private final Map<String, Object> routers = new HashMap<>();
    private final Map<String, Object> services = new HashMap<>();
    private final Set<JsonObject> certificates = new LinkedHashSet<>();
    private final Map<Claim, JsonObject> owners = new HashMap<>();
    private final Map<ObjectKey, Set<String>> problems = new LinkedHashMap<>();

    private record Claim(Route route, String entryPoint) {}

    TraefikConfig(ObjectView view) {
        this.view = view;
        // The oldest wins a conflict.
        ingresses = view.list(Kind.INGRESS, "").stream()
                .filter(IngressRules::isServed)
                .sorted(Comparator.comparing(ingress -> ingress.text("metadata", "creationTimestamp")))
                .toList();
        services.put(UNAVAILABLE, object("loadBalancer", object("passHostHeader", true)));
        ingresses.forEach(this::add);
    }

    /// Those that Traefik serves.
    List<JsonObject> ingresses() {
        return ingresses;
    }

    /// What does not work as an Ingress says, by that Ingress.
    Map<ObjectKey, Set<String>> problems() {
        return problems;
    }

    /// JSON, which Traefik reads as YAML. It refuses empty sections.
    String text() {
        return object(
                        "http",
                        object("routers", routers.isEmpty() ? null : routers, "services", services),
                        "tls",
                        certificates.isEmpty() ? null : object("certificates", certificates))
                .toString();
    }

    private void add(JsonObject ingress) {
        for (JsonObject rule : ingress.children("spec", "rules")) {
            for (JsonObject path : rule.children("http", "paths")) {
                addRoute(ingress, Route.of(rule.text("host"), path), path.child("backend"));
            }
        }
        if (ingress.has("spec", "defaultBackend")) {
            List<String> hosts = ingress.children("spec", "rules").stream()
                    .map(rule -> rule.text("host"))
                    .distinct()
                    .toList();
            for (String host : hosts.isEmpty() ? List.of("") : hosts) {
                addRoute(ingress, Route.defaultBackend(host), ingress.child("spec", "defaultBackend"));
            }
        }
        for (JsonObject tls : ingress.children("spec", "tls")) {
            if (!tls.text("secretName").isEmpty()) {
                addCertificate(ingress, tls.text("secretName"));
            }
        }
    }

    private void addRoute(JsonObject ingress, Route route, JsonObject backend) {
        List<String> entryPoints = new ArrayList<>();
        for (String entryPoint : IngressRules.entryPoints(ingress)) {
            JsonObject owner = owners.putIfAbsent(new Claim(route, entryPoint), ingress);
            if (owner == null) {
                entryPoints.add(entryPoint);
            } else {
                report(
                        ingress,
                        route + " is ignored: "
                                + (Metadata.namespace(owner).equals(Metadata.namespace(ingress))
                                        ? "the Ingress %s already has it".formatted(Metadata.name(owner))
                                        : "an Ingress of another namespace already has it"));
            }
        }
        if (entryPoints.isEmpty()) {
            return;
        }
        String name = "%s-%s-%d"
                .formatted(Metadata.namespace(ingress), Metadata.name(ingress).replace('.', '-'), routers.size());
        Optional<String> url = url(ingress, backend.child("service"));
        url.ifPresent(server ->
                services.put(name, object("loadBalancer", object("servers", List.of(object("url", server))))));
        routers.put(
                name,
                object(
                        "entryPoints",
                        entryPoints,
                        "rule",
                        route.rule(),
                        "priority",
                        route.priority(),
                        "service",
                        url.isPresent() ? name : UNAVAILABLE));
    }

    private Optional<String> url(JsonObject ingress, JsonObject backend) {
        String name = backend.text("name");
        String namespace = Metadata.namespace(ingress);
        Optional<JsonObject> service = view.get(new ObjectKey(Kind.SERVICE, namespace, name));
        if (service.isEmpty()) {
            return report(ingress, "the Service \"%s\" does not exist".formatted(name));
        }
        JsonObject spec = service.get().child("spec");
        if (spec.text("type").equals("ExternalName")) {
            return report(
                    ingress, "the Service \"%s\" has the type ExternalName, which is not supported".formatted(name));
        }
        String field = backend.text("port", "name").isEmpty() ? "port" : "name";
        Object wanted = backend.at("port", field.equals("name") ? "name" : "number");
        Optional<JsonObject> port = spec.children("ports").stream()
                .filter(each -> each.has(field)
                        && each.at(field).equals(wanted)
                        && !each.text("protocol").equals("UDP"))
                .findFirst();
        if (port.isEmpty()) {
            return report(ingress, "the Service \"%s\" has no TCP port %s".formatted(name, wanted));
        }
        // The name of a headless service resolves to the pods themselves.
        boolean direct = spec.text("clusterIP").equals("None") && port.get().number("targetPort") > 0;
        return Optional.of("%s://%s:%s"
                .formatted(
                        scheme(port.get()),
                        spec.text("clusterIP").matches("[0-9.]+") ? spec.text("clusterIP") : name + "." + namespace,
                        port.get().number(direct ? "targetPort" : "port")));
    }

    /// As Traefik's own Ingress provider chooses it.
    private static String scheme(JsonObject port) {
        if (port.text("appProtocol").equals("kubernetes.io/h2c")) {
            return "h2c";
        }
        return port.number("port") == 443 || port.text("name").startsWith("https") ? "https" : "http";
    }

    private void addCertificate(JsonObject ingress, String name) {
        Optional<JsonObject> secret = view.get(new ObjectKey(Kind.SECRET, Metadata.namespace(ingress), name));
        String chain = secret.map(found -> pem(found, "tls.crt")).orElse("");
        String key = secret.map(found -> pem(found, "tls.key")).orElse("");
        if (secret.isEmpty()) {
            report(ingress, "the Secret \"%s\" does not exist".formatted(name));
        } else if (chain.isEmpty() || key.isEmpty()) {
            report(ingress, "the Secret \"%s\" lacks tls.crt or tls.key in PEM format".formatted(name));
        } else {
            certificates.add(object("certFile", chain, "keyFile", key));
        }
    }

    /// Only the PEM blocks. Traefik would take other text as the name of a file, or as a template.
    private static String pem(JsonObject secret, String key) {
        String text = new String(Base64.getMimeDecoder().decode(secret.text("data", key)), ISO_8859_1);
        return PEM.matcher(text)
                .results()
                .map(MatchResult::group)
                .map(block -> block.replace("\r", "") + "\n")
                .collect(Collectors.joining());
    }

    private Optional<String> report(JsonObject ingress, String problem) {
        problems.computeIfAbsent(ObjectKey.of(ingress), _ -> new LinkedHashSet<>())
                .add(problem);
        return Optional.empty();
    }
}
