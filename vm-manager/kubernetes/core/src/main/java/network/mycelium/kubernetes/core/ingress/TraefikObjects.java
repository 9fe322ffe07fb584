package network.mycelium.kubernetes.core.ingress;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.util.Base64;
import java.util.List;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;

/// The Secret, the Deployment and the Service that run Traefik.
final class TraefikObjects {
    static final String NAMESPACE = "kube-system";
    static final String NAME = "ingress-traefik";
    static final String FILE = "routes.yaml";
    /// Traefik watches the directory, because the file is a link whose target is replaced.
    static final String DIRECTORY = "/run/traefik";

    static final int HTTP_PORT = 8000;
    static final int HTTPS_PORT = 8443;
    static final int PING_PORT = 8080;

    private static final String IMAGE = "traefik:v3.7";
    private static final int USER = 65532;
    private static final JsonObject LABELS =
            object("app.kubernetes.io/name", NAME, "app.kubernetes.io/managed-by", "mycelium");

    private TraefikObjects() {}

    static ObjectKey key(Kind kind) {
        return new ObjectKey(kind, NAMESPACE, NAME);
    }

    /// Whether this class created the object, and not a user.
    static boolean isOwn(JsonObject object) {
        return Metadata.labels(object).entrySet().containsAll(LABELS.entrySet());
    }

    private static JsonObject named(Kind kind) {
        return Metadata.with(kind.newObject(NAMESPACE, NAME), "labels", LABELS);
    }

    /// A Secret, because the configuration contains the private keys.
    static JsonObject secret(String configuration) {
        return named(Kind.SECRET)
                .with("data", object(FILE, Base64.getEncoder().encodeToString(configuration.getBytes(UTF_8))));
    }

    static List<String> arguments() {
        return List.of(
                "--entrypoints.%s.address=:%s".formatted(IngressRules.HTTP, HTTP_PORT),
                "--entrypoints.%s.address=:%s".formatted(IngressRules.HTTPS, HTTPS_PORT),
                "--entrypoints.%s.http.tls=true".formatted(IngressRules.HTTPS),
                "--entrypoints.traefik.address=:" + PING_PORT,
                "--ping=true",
                "--providers.file.directory=" + DIRECTORY,
                "--global.checknewversion=false",
                "--global.sendanonymoususage=false",
                "--log.nocolor=true");
    }

    static JsonObject deployment() {
        JsonObject container = object(
                "name", "traefik",
                "image", IMAGE,
                "args", arguments(),
                "ports", List.of(object("containerPort", HTTP_PORT), object("containerPort", HTTPS_PORT)),
                "readinessProbe", object("httpGet", object("path", "/ping", "port", PING_PORT), "periodSeconds", 1),
                "resources", object("requests", object("memory", "64Mi")),
                "volumeMounts", List.of(object("name", "routes", "mountPath", DIRECTORY, "readOnly", true)),
                "securityContext",
                        object(
                                "runAsUser",
                                USER,
                                "runAsGroup",
                                USER,
                                "allowPrivilegeEscalation",
                                false,
                                "readOnlyRootFilesystem",
                                true,
                                "capabilities",
                                object("drop", List.of("ALL"))));
        JsonObject pod = object(
                "containers", List.of(container),
                "volumes", List.of(object("name", "routes", "secret", object("secretName", NAME))));
        return named(Kind.DEPLOYMENT)
                .with(
                        "spec",
                        object(
                                "selector", object("matchLabels", LABELS),
                                "template", object("metadata", object("labels", LABELS), "spec", pod)));
    }

    static JsonObject service() {
        return named(Kind.SERVICE)
                .with(
                        "spec",
                        object(
                                "type",
                                "LoadBalancer",
                                "selector",
                                LABELS,
                                "ports",
                                List.of(
                                        object("name", IngressRules.HTTP, "port", 80, "targetPort", HTTP_PORT),
                                        object("name", IngressRules.HTTPS, "port", 443, "targetPort", HTTPS_PORT))));
    }
}
