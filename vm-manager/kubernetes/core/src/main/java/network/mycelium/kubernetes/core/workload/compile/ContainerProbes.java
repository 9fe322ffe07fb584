package network.mycelium.kubernetes.core.workload.compile;

import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.workload.Workload;

/// Compiles the probes of a container.
record ContainerProbes(Compilation compilation, Compilation.Container container) {
    private static final long USUAL_PERIOD = 10;
    private static final long USUAL_FAILURES = 3;
    private static final long USUAL_DEADLINE = 600;
    private static final long LONGEST_START = 86_400;
    private static final long MOST_SECONDS = 3_600;
    private static final long MOST_FAILURES = 1_000;

    /// The native field `probes`. An empty one disables the image's health check, as Kubernetes does.
    JsonObject compile() {
        // Nodes roll back an update whose pods fail this probe, so it gets the whole deadline to pass at first.
        long deadline = Workload.number(compilation.workload().spec(), "progressDeadlineSeconds", USUAL_DEADLINE);
        return object(
                "startup",
                probe("startupProbe", 0),
                "readiness",
                probe("readinessProbe", deadline),
                "liveness",
                probe("livenessProbe", 0));
    }

    /// Null if the container has none.
    private JsonObject probe(String field, long leastStart) {
        if (!container.spec().has(field)) {
            return null;
        }
        JsonObject probe = container.spec().child(field);
        String path = container.path() + "." + field;
        compilation.limit(probe, path, "periodSeconds", MOST_SECONDS);
        compilation.limit(probe, path, "timeoutSeconds", MOST_SECONDS);
        compilation.limit(probe, path, "failureThreshold", MOST_FAILURES);
        return check(probe, path)
                .with("intervalSeconds", Workload.number(probe, "periodSeconds", USUAL_PERIOD))
                .with("timeoutSeconds", Workload.number(probe, "timeoutSeconds", 1))
                .with("failures", Workload.number(probe, "failureThreshold", USUAL_FAILURES))
                .with(
                        "startSeconds",
                        Math.min(LONGEST_START, Math.max(leastStart, probe.number("initialDelaySeconds"))));
    }

    private JsonObject check(JsonObject probe, String path) {
        if (probe.has("exec")) {
            return object("command", probe.texts("exec", "command"));
        }
        String type =
                Stream.of("httpGet", "grpc").filter(probe::has).findFirst().orElse("tcpSocket");
        Object port = probe.at(type, "port");
        if (port instanceof String name) {
            port = container.spec().children("ports").stream()
                    .filter(each -> each.text("name").equals(name))
                    .map(each -> each.get("containerPort"))
                    .findFirst()
                    .orElse(null);
        }
        if (port == null) {
            compilation.findings().refuse("%s.%s.port".formatted(path, type), "the container has no port of this name");
        }
        boolean isHttp = type.equals("httpGet") && !probe.text(type, "scheme").equals("HTTPS") && !needsHeaders(probe);
        return object(
                "port", port, "path", isHttp ? "/" + probe.text(type, "path").replaceFirst("^/", "") : null);
    }

    /// A healthy server may reject a request without these headers, and the probe would then restart it for ever.
    private static boolean needsHeaders(JsonObject probe) {
        return probe.children("httpGet", "httpHeaders").stream()
                .anyMatch(header -> header.text("name").matches("(?i)host|authorization"));
    }
}
