package network.mycelium.kubernetes.core.schema.table;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Metadata;

/// The columns Ready, Status and Restarts of a pod, which summarize the states of its containers.
final class PodSummary {
    private final Set<String> sidecars;
    private final int containers;
    private String status;
    private int ready;
    private long restarts;
    private String lastRestart = "";

    PodSummary(JsonObject pod) {
        sidecars = pod.children("spec", "initContainers").stream()
                .filter(container -> container.text("restartPolicy").equals("Always"))
                .map(container -> container.text("name"))
                .collect(Collectors.toSet());
        containers = pod.list("spec", "containers").size() + sidecars.size();
        String phase = pod.text("status", "phase");
        status = pod.has("status", "reason") ? pod.text("status", "reason") : phase;
        if (pod.children("status", "conditions").stream()
                .anyMatch(condition -> condition.text("reason").equals("SchedulingGated"))) {
            status = "SchedulingGated";
        }
        List<JsonObject> passed = new ArrayList<>();
        if (initialize(pod, passed) || Cells.hasCondition(pod, "Initialized")) {
            passed.removeIf(container -> !sidecars.contains(container.text("name")));
            passed.addAll(pod.children("status", "containerStatuses"));
            run(pod);
        }
        for (JsonObject container : passed) {
            restarts += container.number("restartCount");
            String end = container.text("lastState", "terminated", "finishedAt");
            lastRestart = end.compareTo(lastRestart) > 0 ? end : lastRestart;
        }
        if (Metadata.isTerminating(pod) && !phase.equals("Succeeded") && !phase.equals("Failed")) {
            status = pod.text("status", "reason").equals("NodeLost") ? "Unknown" : "Terminating";
        }
    }

    /// @param passed receives the init containers up to the one that the pod waits for
    /// @return whether it waits for none
    private boolean initialize(JsonObject pod, List<JsonObject> passed) {
        for (JsonObject container : pod.children("status", "initContainerStatuses")) {
            passed.add(container);
            if (container.has("state", "terminated") && container.number("state", "terminated", "exitCode") == 0) {
                continue;
            }
            if (sidecars.contains(container.text("name")) && container.isTrue("started")) {
                ready += container.isTrue("ready") ? 1 : 0;
                continue;
            }
            String reason = reason(container);
            status = "Init:"
                    + (reason.isEmpty() || reason.equals("PodInitializing")
                            ? (passed.size() - 1) + "/"
                                    + pod.list("spec", "initContainers").size()
                            : reason);
            return false;
        }
        return true;
    }

    private void run(JsonObject pod) {
        boolean running = false;
        String failure = "";
        for (JsonObject container : pod.children("status", "containerStatuses").reversed()) {
            if (!reason(container).isEmpty()) {
                status = reason(container);
                failure = container.number("state", "terminated", "exitCode") != 0 ? status : failure;
            } else if (container.isTrue("ready") && container.has("state", "running")) {
                running = true;
                ready++;
            }
        }
        if (status.equals("Completed")) {
            if (running && Cells.hasCondition(pod, "Ready")) {
                status = "Running";
            } else if (!failure.isEmpty() || running) {
                status = failure.isEmpty() ? "NotReady" : failure;
            }
        }
    }

    /// Why a container does not run; empty if it does.
    private static String reason(JsonObject container) {
        JsonObject end = container.child("state", "terminated");
        if (end.isEmpty()) {
            return container.text("state", "waiting", "reason");
        }
        if (end.has("reason")) {
            return end.text("reason");
        }
        return end.number("signal") != 0 ? "Signal:" + end.number("signal") : "ExitCode:" + end.number("exitCode");
    }

    String ready() {
        return ready + "/" + containers;
    }

    String status() {
        return status;
    }

    String restarts(Instant now) {
        return restarts
                + (restarts == 0 || lastRestart.isEmpty() ? "" : " (" + Cells.since(lastRestart, now) + " ago)");
    }
}
