package network.mycelium.kubernetes.core.ingress;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import network.mycelium.kubernetes.core.api.WritePolicy;
import network.mycelium.kubernetes.core.object.FieldError;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.StatusException;

/// The class and the annotations of an Ingress. Controllers take settings for authentication from annotations, so an
/// unsupported one cannot always be ignored.
public final class IngressRules {
    static final String HTTP = "web";
    static final String HTTPS = "websecure";

    private static final String CLASS = "traefik";
    private static final String TRAEFIK = "traefik.ingress.kubernetes.io/";
    private static final String ENTRY_POINTS = TRAEFIK + "router.entrypoints";
    private static final String TLS = TRAEFIK + "router.tls";
    private static final String ALLOW_HTTP = "kubernetes.io/ingress.allow-http";
    private static final Pattern OF_A_CONTROLLER = Pattern.compile(
            "((.*\\.)?ingress\\.kubernetes\\.io|(.*\\.)?(nginx\\.(org|com)|haproxy\\.org|cert-manager\\.io))/.*"
                    + "|kubernetes\\.io/tls-acme");
    private static final Pattern PROTECTIVE = Pattern.compile(
            ".*/.*(auth|jwt|middleware|source-range|list|cidr|snippet|modsecurity|ssl|tls\\.|scheme|protocol|transport).*");

    private IngressRules() {}

    /// Whether Traefik serves the Ingress.
    static boolean isServed(JsonObject ingress) {
        String name = ingress.text("spec", "ingressClassName");
        name = name.isEmpty() ? ingress.text("metadata", "annotations", "kubernetes.io/ingress.class") : name;
        return name.isEmpty() || name.equals(CLASS);
    }

    /// The entry points on which the Ingress is reachable.
    static List<String> entryPoints(JsonObject ingress) {
        JsonObject annotations = ingress.child("metadata", "annotations");
        List<String> named =
                annotations.has(ENTRY_POINTS) ? split(annotations.text(ENTRY_POINTS)) : List.of(HTTP, HTTPS);
        boolean secureOnly = annotations.text(TLS).equals("true")
                || annotations.text(ALLOW_HTTP).equals("false");
        return secureOnly ? List.of(HTTPS) : named;
    }

    private static List<String> split(String names) {
        return Arrays.stream(names.split(",", -1)).map(String::strip).distinct().toList();
    }

    /// Reviews a user's write.
    ///
    /// @throws StatusException Forbidden for a tenant, who could take the hosts of others; Invalid
    /// for a refused field
    public static void admit(WritePolicy.Write write) {
        if (write.tenant()) {
            throw StatusException.forbidden(
                    write.key(), "a token that is limited to namespaces cannot route the hosts of the network");
        }
        List<FieldError> errors = review(write.object(), write.warnings());
        if (!errors.isEmpty()) {
            throw StatusException.invalid(Kind.INGRESS, write.key().name(), errors);
        }
    }

    static List<FieldError> review(JsonObject ingress, Consumer<String> warnings) {
        if (!isServed(ingress)) {
            warnings.accept("Ingress \"%s\" has no effect: the only ingress class is %s"
                    .formatted(Metadata.name(ingress), CLASS));
            return List.of();
        }
        List<FieldError> errors = new ArrayList<>();
        Metadata.annotations(ingress).forEach((name, value) -> {
            String field = "metadata.annotations[%s]".formatted(name);
            if (name.equals(ENTRY_POINTS)) {
                if (!List.of(HTTP, HTTPS).containsAll(split(value))) {
                    errors.add(FieldError.unsupported(field, value, List.of(HTTP, HTTPS, HTTP + "," + HTTPS)));
                }
            } else if (name.equals(TLS) || name.equals(ALLOW_HTTP)) {
                if (!List.of("true", "false").contains(value)) {
                    errors.add(FieldError.unsupported(field, value, List.of("true", "false")));
                }
            } else if (OF_A_CONTROLLER.matcher(name).matches()) {
                if (PROTECTIVE.matcher(name).matches() && !value.equals("false")) {
                    errors.add(FieldError.forbidden(field, "not supported, and ignoring it could expose the backend"));
                } else {
                    warnings.accept(field + " is ignored");
                }
            }
        });
        reviewBackend(ingress.child("spec", "defaultBackend"), "spec.defaultBackend", errors);
        List<JsonObject> rules = ingress.children("spec", "rules");
        for (int rule = 0; rule < rules.size(); rule++) {
            List<JsonObject> paths = rules.get(rule).children("http", "paths");
            for (int path = 0; path < paths.size(); path++) {
                String field = "spec.rules[%d].http.paths[%d].backend".formatted(rule, path);
                reviewBackend(paths.get(path).child("backend"), field, errors);
            }
        }
        return errors;
    }

    private static void reviewBackend(JsonObject backend, String field, List<FieldError> errors) {
        if (backend.has("resource")) {
            errors.add(FieldError.forbidden(field + ".resource", "Mycelium supports only a Service as a backend"));
        }
    }
}
