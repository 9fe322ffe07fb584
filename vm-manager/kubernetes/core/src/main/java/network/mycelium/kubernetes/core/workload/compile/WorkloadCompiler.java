package network.mycelium.kubernetes.core.workload.compile;

import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.workload.NativeNames;
import network.mycelium.kubernetes.core.workload.Workload;
import network.mycelium.kubernetes.core.workload.field.FieldTable;
import network.mycelium.kubernetes.core.workload.field.Findings;

/// Compiles a workload into a native deployment. The first container is the main one, and the others are sidecars.
final class WorkloadCompiler {
    /// Its value changes with the pod template, so every change of that replaces the replicas.
    private static final String TEMPLATE_VARIABLE = "MYCELIUM_TEMPLATE";

    private static final long USUAL_GRACE = 30;
    private static final long LONGEST_GRACE = 3_600;
    private static final long USUAL_RETRIES = 6;
    private static final long MOST_RETRIES = 100;
    private static final long USUAL_WAVE = 25;
    private static final int LONGEST_LABEL = 63;

    private final Compilation compilation;
    private final Workload workload;
    private final Findings findings;
    private final NetworkRules rules;
    private final PodVolumes volumes;
    private final PodSecurity security;

    WorkloadCompiler(Compilation compilation, NetworkRules rules) {
        this.compilation = compilation;
        this.workload = compilation.workload();
        this.findings = compilation.findings();
        this.rules = rules;
        this.volumes = new PodVolumes(compilation);
        this.security = new PodSecurity(compilation);
    }

    CompiledObject compile() {
        FieldTable.review(workload.kind(), workload.object(), findings);
        Map<String, Object> fields = new HashMap<>();
        compilation.limit(compilation.pod(), workload.podPath(), "terminationGracePeriodSeconds", LONGEST_GRACE);
        addContainers(fields);
        fields.put("environment", object(TEMPLATE_VARIABLE, compilation.hash()));
        fields.put("labels", workload.labels());
        fields.put("security", security.security());
        fields.put("placement", new PodPlacement(compilation).compile());
        fields.put("access", rules.access(workload.labels()));
        fields.put("setup", setup());
        fields.putAll(sandbox());
        fields.putAll(workload.runsToCompletion() ? job() : service());
        if (!compilation.signed().isEmpty()
                && (findings.obstacle().isPresent() || workload.spec().isTrue("paused"))) {
            // The pods of the signed template keep running, so their labels decide who may connect.
            fields.put("access", rules.access(compilation.signed().pairs("labels")));
        }
        List<String> tied = Claims.tiedTo(compilation);
        JsonObject owner = object("template", compilation.hash(), "claims", volumes.templateSources())
                .with("tied", tied.isEmpty() ? null : tied);
        return CompiledObject.of(workload.object(), JsonObject.from(fields), owner, compilation.values(), findings);
    }

    private void addContainers(Map<String, Object> fields) {
        List<JsonObject> inits = new ArrayList<>();
        List<JsonObject> sidecars = new ArrayList<>();
        for (Compilation.Container container : compilation.containers()) {
            JsonObject program = program(container);
            List<String> preStop = container.spec().texts("lifecycle", "preStop", "exec", "command");
            if (container.companion().isEmpty()) {
                fields.putAll(program.with("preStop", preStop.isEmpty() ? null : preStop));
                continue;
            }
            if (!preStop.isEmpty()) {
                findings.refuse(
                        container.path() + ".lifecycle.preStop", "Mycelium runs this hook only in the first container");
            }
            boolean isInit = container.path().contains(".initContainers[");
            if (isInit && !container.spec().text("restartPolicy").equals("Always")) {
                inits.add(program.without("probes").with("name", container.companion()));
                if (!sidecars.isEmpty()) {
                    findings.warn(container.path(), "Mycelium runs this init container before it starts the sidecars");
                }
            } else {
                sidecars.add(program.with("name", container.companion()));
            }
            if (!isInit && workload.runsToCompletion()) {
                findings.refuse(
                        container.path(),
                        "a pod that runs to completion has one container. Make the others init containers, or sidecars with restartPolicy Always");
            }
        }
        fields.putAll(object("initContainers", orNull(inits), "sidecars", orNull(sidecars)));
    }

    private JsonObject program(Compilation.Container container) {
        JsonObject spec = container.spec();
        new ContainerVariables(compilation, container).compile();
        ContainerResources.review(container, findings);
        return object(
                "image", spec.text("image"),
                "command", spec.get("command"),
                "arguments", spec.get("args"),
                "directory", spec.get("workingDir"),
                "user", security.user(container),
                "input", spec.get("stdin"),
                "stopSeconds", Workload.number(compilation.pod(), "terminationGracePeriodSeconds", USUAL_GRACE),
                "resources", ContainerResources.compile(spec),
                "probes", new ContainerProbes(compilation, container).compile(),
                "volumes", orNull(volumes.of(container)));
    }

    private static List<JsonObject> orNull(List<JsonObject> items) {
        return items.isEmpty() ? null : items;
    }

    private JsonObject setup() {
        return security.setup()
                .with("expandVariables", true)
                .with("ignoreImageVolumes", true)
                .with(
                        "replicaName",
                        workload.kind() == Kind.STATEFUL_SET
                                ? label(workload.key().name())
                                : null)
                .with(
                        "subdomain",
                        workload.spec().text("serviceName").isEmpty()
                                ? null
                                : workload.spec().get("serviceName"))
                .with("projections", orNull(compilation.projections()))
                .with("subPaths", orNull(volumes.subPaths()));
    }

    private static String label(String name) {
        return NativeNames.shortened(name, LONGEST_LABEL);
    }

    private JsonObject sandbox() {
        JsonObject pod = compilation.pod();
        Map<String, String> hosts = new TreeMap<>();
        for (JsonObject alias : pod.children("hostAliases")) {
            for (String name : alias.texts("hostnames")) {
                if (!hosts.computeIfAbsent(name, _ -> alias.text("ip")).equals(alias.text("ip"))) {
                    findings.warn(
                            compilation.path("hostAliases"),
                            "Mycelium gives %s only its first address".formatted(name));
                }
            }
        }
        Map<String, String> sysctls = new TreeMap<>();
        pod.children("securityContext", "sysctls")
                .forEach(each -> sysctls.put(each.text("name").replace('/', '.'), each.text("value")));
        Object hostname = switch (workload.kind()) {
            case POD -> pod.getOrDefault("hostname", label(workload.key().name()));
            case STATEFUL_SET -> null;
            default -> pod.get("hostname");
        };
        if (pod.has("activeDeadlineSeconds") && !(workload.kind() == Kind.POD && workload.runsOnce())) {
            findings.refuse(
                    compilation.path("activeDeadlineSeconds"),
                    "Mycelium supports this deadline only for a Job, or a Pod that runs to completion");
        }
        return object(
                "hostname",
                hostname,
                "extraHosts",
                hosts.isEmpty() ? null : hosts,
                "sysctls",
                sysctls.isEmpty() ? null : sysctls);
    }

    private JsonObject job() {
        JsonObject spec = workload.spec();
        long parallelism = Math.max(1, Workload.number(spec, "parallelism", 1));
        long retries = Workload.number(spec, "backoffLimit", USUAL_RETRIES);
        if (workload.kind() == Kind.POD) {
            retries = spec.text("restartPolicy").equals("Never") ? 0 : MOST_RETRIES;
        }
        if (ports().stream().anyMatch(port -> port.has("published"))) {
            findings.refuse(compilation.path("containers"), "a pod that runs to completion cannot have a hostPort");
        }
        JsonObject job = object(
                "parallelism", parallelism,
                "completions", Workload.number(spec, "completions", parallelism),
                "retries", retries,
                "deadlineSeconds", spec.get("activeDeadlineSeconds"),
                "schedule", workload.object().at("spec", "schedule"),
                "timeZone", workload.object().at("spec", "timeZone"));
        return object("job", job, "replicas", Math.min(1, workload.replicas()));
    }

    private JsonObject service() {
        return object(
                "replicas",
                workload.kind() == Kind.DAEMON_SET ? "all" : workload.replicas(),
                "stateful",
                workload.kind() == Kind.STATEFUL_SET ? true : null,
                "ports",
                orNull(ports()),
                "update",
                object(
                        "wavePercent",
                        wavePercent(),
                        "windowSeconds",
                        Math.max(1, workload.spec().number("minReadySeconds"))));
    }

    private long wavePercent() {
        JsonObject rolling = workload.spec().child("strategy", "rollingUpdate");
        return rolling.isEmpty()
                ? USUAL_WAVE
                : Math.clamp(
                        Math.max(percent(rolling.get("maxSurge")), percent(rolling.get("maxUnavailable"))), 1, 100);
    }

    private long percent(Object amount) {
        if (amount instanceof String text) {
            return text.matches("\\d{1,9}%") ? Long.parseLong(text.replace("%", "")) : 0;
        }
        return amount instanceof Long pods ? pods * 100 / Math.max(1, workload.replicas()) : 0;
    }

    /// A published port admits every client, so an isolated pod gets none.
    private List<JsonObject> ports() {
        boolean isIsolated = rules.isolates(workload.labels());
        Map<String, JsonObject> ports = new LinkedHashMap<>();
        for (JsonObject container : workload.containers()) {
            for (JsonObject port : container.children("ports")) {
                JsonObject declared =
                        object("port", port.get("containerPort"), "protocol", ServiceCompiler.protocol(port));
                if (port.number("hostPort") == 0 || isIsolated) {
                    ports.putIfAbsent(declared.toString(), declared);
                } else {
                    JsonObject published = declared.with("published", port.get("hostPort"))
                            .with("publishedAddress", port.get("hostIP"));
                    // The first host port takes the place of the plain declaration.
                    boolean isFurther =
                            ports.getOrDefault(declared.toString(), declared).has("published");
                    ports.put((isFurther ? published : declared).toString(), published);
                }
                if (port.number("hostPort") != 0 && isIsolated) {
                    findings.warn(
                            compilation.path("containers"),
                            "a NetworkPolicy isolates these pods, so their hostPort is closed");
                }
            }
        }
        return List.copyOf(ports.values());
    }
}
