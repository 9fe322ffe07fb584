package network.mycelium.containers.provider.compose.translate;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.containers.provider.compose.model.Node;
import network.mycelium.containers.provider.compose.model.Project;

/// Translates a service's replicas, resources, placement, updates and dependencies.
final class SchedulingFields {
    private static final String COMPLETED = "service_completed_successfully";
    /// The kernel's maximum: Docker sets no limit.
    private static final long MOST_PROCESSES = 1 << 22;
    private static final double DEFAULT_CPU_PERIOD = 100_000;
    private static final Pattern CONSTRAINT = Pattern.compile("node\\.labels\\.([^\\s=!]+)\\s*==\\s*(.+)");
    private static final String NODE_LABEL = "node.labels.";

    private SchedulingFields() {}

    /// Whether a service runs to completion: its mode says so, or another service waits for its end.
    static boolean isJob(Project project, String name) {
        return project.service(name).get("deploy", "mode").text().equals("replicated-job")
                || project.service(name).get(Translator.EXTENSION).map().containsKey("job")
                || project.services().stream()
                        .anyMatch(other -> project.service(other)
                                .get("depends_on", name, "condition")
                                .text()
                                .equals(COMPLETED));
    }

    static void replicas(Draft draft) {
        Node mode = draft.service.get("deploy", "mode");
        Node count = count(draft);
        switch (mode.text()) {
            case "", "replicated", "replicated-job" -> {}
            case "global" -> draft.put("replicas", "all", mode);
            default -> throw mode.fault("not supported: expected replicated, global or replicated-job");
        }
        if (count.isSet() && mode.text().equals("global")) {
            throw count.fault("the mode global runs one replica on each node");
        }
        if (!isJob(draft.project, draft.name)) {
            draft.copy("replicas", count, Node::integer);
            return;
        }
        draft.put("job", new LinkedHashMap<>(), mode);
        draft.copy(count.isSet() && count.integer() == 0 ? "replicas" : "job.parallelism", count, Node::integer);
    }

    private static Node count(Draft draft) {
        return either(draft.service.get("scale"), draft.service.get("deploy", "replicas"), Node::integer);
    }

    /// The one of two keys with the same meaning that is set.
    private static Node either(Node first, Node second, Function<Node, Object> meaning) {
        if (first.isSet() && second.isSet() && !meaning.apply(first).equals(meaning.apply(second))) {
            throw first.fault("this differs from " + second.path());
        }
        return first.or(second);
    }

    static void restart(Draft draft) {
        Node policy = draft.service.get("deploy", "restart_policy");
        Node written = policy.get("condition").or(draft.service.get("restart"));
        String[] parts = written.text().split(":", 2);
        String restart = switch (parts[0]) {
            case "no", "none", "false" -> "never";
            case "", "on-failure" -> "on-failure";
            case "always", "unless-stopped", "any" -> "always";
            default -> throw written.fault("expected no, always, on-failure or unless-stopped");
        };
        if (parts.length == 2 && !parts[1].matches("\\d{1,9}")) {
            throw written.fault("expected on-failure:NUMBER");
        }
        Node attempts = policy.get("max_attempts");
        if (!isJob(draft.project, draft.name)) {
            draft.put("restart", restart, written);
            if (attempts.isSet() || parts.length == 2) {
                draft.findings.ignore(attempts.or(written), "only a job has a limit of restarts");
            }
        } else if (restart.equals("always")) {
            throw written.fault("this service runs to completion, so it cannot always restart");
        } else if (parts.length == 2) {
            draft.put("job.retries", Long.valueOf(parts[1]), written);
        } else if (attempts.isSet()) {
            draft.copy("job.retries", attempts, Node::integer);
        } else if (parts[0].equals("on-failure")) {
            draft.put("job.retries", Translator.JOB_RETRIES, written);
        }
    }

    static void resources(Draft draft) {
        Node service = draft.service;
        Node limits = service.get("deploy", "resources", "limits");
        Node reserved = service.get("deploy", "resources", "reservations");
        Node memory = either(service.get("mem_limit"), limits.get("memory"), Node::bytes);
        draft.put(
                "resources.memoryMiB",
                memory.isSet() && memory.bytes() > 0 ? ProgramFields.mebibytes(memory) : "unlimited",
                memory);
        Node quota = service.get("cpu_quota");
        if (quota.isSet() && quota.integer() > 0) {
            Node period = service.get("cpu_period");
            boolean hasPeriod = period.isSet() && period.integer() > 0;
            draft.put(
                    "resources.processors",
                    quota.decimal() / (hasPeriod ? period.decimal() : DEFAULT_CPU_PERIOD),
                    quota);
        }
        draft.copy(
                "resources.processors", either(service.get("cpus"), limits.get("cpus"), Node::decimal), Node::decimal);
        Node pids = either(service.get("pids_limit"), limits.get("pids"), Node::integer);
        draft.put("resources.processes", pids.isSet() && pids.integer() > 0 ? pids.integer() : MOST_PROCESSES, pids);
        // In Docker a limit reserves nothing.
        Node request = either(service.get("mem_reservation"), reserved.get("memory"), Node::bytes);
        draft.put("resources.requests.memoryMiB", request.isSet() ? ProgramFields.mebibytes(request) : 0, request);
        Node cpus = reserved.get("cpus");
        draft.put("resources.requests.processors", cpus.isSet() ? cpus.decimal() : 0, cpus);
        for (Node device : service.get("devices").list()) {
            if (!device.get("source").text().equals(device.get("target").text())
                    || !Set.of("", "rw", "rwm")
                            .contains(device.get("permissions").text())) {
                throw device.fault("not supported: a device keeps its path, and is readable and writable");
            }
            draft.add("resources.devices", device.get("source").text(), device);
        }
    }

    static void placement(Draft draft) {
        Node placement = draft.service.get("deploy", "placement");
        Map<String, String> required = new HashMap<>();
        for (Node constraint : placement.get("constraints").list()) {
            Matcher label = CONSTRAINT.matcher(constraint.text().strip());
            if (!label.matches()) {
                draft.findings.refuse(constraint, "not supported: expected node.labels.KEY == VALUE");
            } else if (required.computeIfAbsent(label.group(1), _ -> label.group(2))
                    .equals(label.group(2))) {
                draft.putEntry("placement.labels", label.group(1), label.group(2), constraint);
            } else {
                draft.findings.refuse(
                        constraint,
                        "all constraints apply, and no node has two values for a label; replace the list with !override");
            }
        }
        List<Node> preferences = placement.get("preferences").list();
        for (Node preference : preferences) {
            String label = preference.get("spread").text();
            if (preferences.size() > 1 || !label.startsWith(NODE_LABEL)) {
                throw preference.fault("not supported: expected one item, spread: node.labels.KEY");
            }
            draft.put("placement.spread", label.substring(NODE_LABEL.length()), preference);
        }
        Node perNode = placement.get("max_replicas_per_node");
        if (perNode.isSet() && perNode.integer() != 0) {
            draft.put("placement.perNode", perNode.integer(), perNode);
        }
    }

    static void update(Draft draft) {
        Node update = draft.service.get("deploy", "update_config");
        long replicas = count(draft).isSet() ? Math.max(1, count(draft).integer()) : 1;
        Node parallelism = update.get("parallelism");
        if (parallelism.isSet()) {
            long wave = parallelism.integer();
            draft.put("update.canaries", wave, parallelism);
            draft.put("update.wavePercent", wave == 0 ? 100 : Math.clamp(wave * 100 / replicas, 1, 100), parallelism);
        }
        Stream.of(update.get("delay"), update.get("monitor"))
                .filter(Node::isSet)
                .max(Comparator.comparing(Node::duration))
                .ifPresent(longer -> draft.put("update.windowSeconds", ProgramFields.seconds(longer), longer));
        draft.copy(
                "update.failures",
                update.get("max_failure_ratio"),
                ratio -> BigDecimal.valueOf(ratio.decimal())
                        .multiply(BigDecimal.valueOf(replicas))
                        .longValue());
        if (!Set.of("", "rollback").contains(update.get("failure_action").text())) {
            draft.findings.ignore(update.get("failure_action"), "a failed update always rolls back");
        }
        switch (update.get("order").text()) {
            case "", "start-first" -> {}
            case "stop-first" -> draft.findings.ignore(update.get("order"), "only a replica with a volume stops first");
            default -> throw update.get("order").fault("expected start-first or stop-first");
        }
    }

    static void dependencies(Draft draft) {
        draft.service.get("depends_on").map().forEach((target, dependency) -> {
            String condition = switch (dependency.get("condition").text()) {
                case "service_started" -> "started";
                case "service_healthy" -> "healthy";
                case COMPLETED -> "completed";
                default ->
                    throw dependency
                            .get("condition")
                            .fault("expected service_started, service_healthy or " + COMPLETED);
            };
            if (draft.project.enabled().contains(target)) {
                draft.putEntry("dependsOn", Translator.label(target), condition, dependency);
            }
        });
    }
}
