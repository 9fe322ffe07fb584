package network.mycelium.kubernetes.core.workload;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import network.mycelium.containers.JobRunStatus;
import network.mycelium.containers.ReplicaStatus;
import network.mycelium.containers.TaskStatus;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.address.ServiceAddresses;
import network.mycelium.containers.core.document.Document;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.workload.control.NativeView;
import network.mycelium.kubernetes.core.workload.policy.NativeRules;
import network.mycelium.kubernetes.core.workload.sign.NativeDeployment;
import network.mycelium.kubernetes.core.workload.sign.NativeWrites;
import network.mycelium.kubernetes.core.workload.status.NativeNode;

/// The component `containers` in memory. The real reader checks every document. An image named `missing` cannot be
/// pulled, and the pods of one named `broken` never become ready.
public final class SimulatedContainers implements NativeView, NativeWrites, NativeRules {
    /// What the nodes report for every deployment.
    final Map<String, Long> volumeSizes = new HashMap<>();

    final Map<String, JsonObject> signed = new TreeMap<>();
    /// Whether nodes do not respond to requests for the status of a replica.
    volatile boolean silent;

    final Map<String, String> values = new TreeMap<>();
    final Map<String, List<ReplicaStatus>> replicas = new HashMap<>();
    final Map<String, List<JobRunStatus>> runs = new HashMap<>();
    /// Everything that was signed or proposed, such as `apply web`.
    final List<String> log = new ArrayList<>();

    final List<String> restarted = new ArrayList<>();
    /// What the tags mean now.
    String digest = "1".repeat(64);

    boolean needsApproval;
    boolean refusesReplicated;

    private final Map<String, JsonObject> previous = new HashMap<>();
    private final Set<String> rolledBack = new HashSet<>();
    private final Map<String, Runnable> proposals = new LinkedHashMap<>();
    private int created;

    private static Deployment read(JsonObject document) {
        Document read = Document.parse(document.toString());
        if (!read.unknown().isEmpty()) {
            throw new IllegalArgumentException("Unknown deployment fields: " + read.unknown());
        }
        return read.deployment();
    }

    private void sign(String action, String subject, Runnable effect) {
        log.add(action + " " + subject);
        if (needsApproval) {
            proposals.put(subject, effect);
        } else {
            effect.run();
        }
    }

    synchronized void approveAll() {
        proposals.values().forEach(Runnable::run);
        proposals.clear();
    }

    private JsonObject standing(String instance) {
        return (rolledBack.contains(instance) ? previous : signed).get(instance);
    }

    @Override
    public synchronized void apply(JsonObject document) throws IOException {
        if (document.text("image").startsWith("missing")) {
            throw new IOException("the registry has no image missing");
        }
        if (refusesReplicated && document.toString().contains("\"kind\":\"replicated\"")) {
            throw new IllegalArgumentException("volumes[0].kind: expected host, local, network or memory");
        }
        String image = document.text("image");
        store(
                "apply",
                image.isEmpty() || image.contains("@")
                        ? document
                        : document.with("image", image + "@sha256:" + digest));
    }

    private void store(String action, JsonObject document) {
        String instance = read(document).instance();
        JsonObject old = standing(instance);
        JsonObject same = document.with("address", addressOf(instance))
                .with("uid", old == null ? "%08x".formatted(++created) : old.get("uid"))
                .with("revision", old == null ? 1 : old.get("revision"));
        boolean isNew = old != null && !read(old).container().equals(read(same).container());
        JsonObject next = isNew ? same.with("revision", signed.get(instance).number("revision") + 1) : same;
        sign(action, instance, () -> {
            if (isNew) {
                previous.put(instance, old);
            }
            rolledBack.remove(instance);
            signed.put(instance, next);
        });
    }

    @Override
    public synchronized void patch(JsonObject fields) {
        JsonObject document = standing(Deployment.instance(fields.text("name"), fields.text("namespace")));
        for (var field : fields.entrySet()) {
            Map<String, Object> merged = new HashMap<>(document.child(field.getKey()));
            merged.putAll(fields.child(field.getKey()));
            document =
                    document.with(field.getKey(), field.getValue() instanceof JsonObject ? merged : field.getValue());
        }
        store("patch", document);
    }

    @Override
    public synchronized void delete(String instance) {
        sign("delete", instance, () -> {
            Stream.of(signed, replicas, runs, previous).forEach(each -> each.remove(instance));
            rolledBack.remove(instance);
        });
    }

    @Override
    public synchronized Optional<String> proposal(String instance) {
        return Optional.of("network approve " + instance).filter(_ -> proposals.containsKey(instance));
    }

    @Override
    public synchronized Set<String> values() {
        return Set.copyOf(values.keySet());
    }

    @Override
    public synchronized boolean hasValue(String name, String content) {
        return content.equals(values.get(name));
    }

    @Override
    public synchronized void putValue(String name, String content) {
        sign("seal", name, () -> values.put(name, content));
    }

    @Override
    public synchronized void removeValue(String name) {
        sign("unseal", name, () -> values.remove(name));
    }

    @Override
    public Optional<String> valueProposal(String name) {
        return proposal(name);
    }

    @Override
    public void validate(JsonObject document) {
        read(document);
    }

    @Override
    public String addressOf(String instance) {
        return ServiceAddresses.of("10.96.0.0/16").choose(instance, List.of());
    }

    @Override
    public synchronized Optional<JsonObject> signed(String instance) {
        return Optional.ofNullable(signed.get(instance));
    }

    private static int desired(JsonObject document) {
        return document.text("replicas").equals("all") ? 2 : read(document).replicas();
    }

    @Override
    public synchronized List<NativeDeployment> deployments() {
        return signed.keySet().stream()
                .map(instance -> new NativeDeployment(
                        instance,
                        signed.get(instance),
                        standing(instance),
                        desired(standing(instance)),
                        List.copyOf(replicas.getOrDefault(instance, List.of())),
                        rolledBack.contains(instance) ? List.of("ash: the program keeps ending") : List.of(),
                        Map.copyOf(volumeSizes)))
                .toList();
    }

    @Override
    public List<NativeNode> nodes() {
        return List.of(
                new NativeNode("peer-0", "ash", true, false, "192.0.2.1", Set.of(), Map.of("disk", "ssd"), "arm64"),
                new NativeNode("peer-1", "Birch Tree", true, true, "", Set.of("hypha"), Map.of(), ""));
    }

    @Override
    public synchronized List<JobRunStatus> runs(String instance) {
        return List.copyOf(runs.getOrDefault(instance, List.of()));
    }

    @Override
    public Optional<TaskStatus> task(String selector, String incarnation, boolean ready) {
        if (silent) {
            return Optional.empty();
        }
        return Optional.of(
                ready || selector.contains("/attempt-")
                        ? TaskStatus.of(TaskStatus.State.READY, "")
                        : new TaskStatus(TaskStatus.State.RESTARTING, OptionalInt.of(3), 4, "exit code 3"));
    }

    @Override
    public synchronized CompletionStage<Void> restart(String selector) {
        restarted.add(selector);
        return CompletableFuture.completedFuture(null);
    }

    /// Lets the nodes work: each deployment gains, loses or updates one replica, and a job without a schedule runs.
    public synchronized void advance(Instant now) {
        for (String instance : signed.keySet()) {
            JsonObject document = standing(instance);
            if (!document.has("job")) {
                advance(instance, document);
            } else if (!document.has("job", "schedule") && document.number("replicas") > 0) {
                if (!runs.containsKey(instance)) {
                    begin(instance, now);
                } else if (runs.get(instance).getLast().ended().isEmpty()) {
                    end(instance, document.text("image").startsWith("broken") ? 3 : 0, now);
                }
            }
        }
    }

    private void advance(String instance, JsonObject document) {
        Deployment deployment = read(document);
        List<ReplicaStatus> all = replicas.computeIfAbsent(instance, _ -> new ArrayList<>());
        boolean works = !deployment.image().startsWith("broken");
        int index = all.size();
        for (int i = 0; i < all.size(); i++) {
            index = all.get(i).revision() == deployment.revision() ? index : i;
        }
        if (all.size() > desired(document)) {
            all.removeLast();
        } else if (index < all.size() && !works) {
            rolledBack.add(instance);
        } else if (index < desired(document)) {
            String address = ServiceAddresses.ofReplica(deployment, index + 1).orElse("");
            if (index < all.size()) {
                all.remove(index);
            }
            all.add(
                    index,
                    new ReplicaStatus(
                            deployment.replicaName(index + 1),
                            "peer-" + index % 2,
                            address,
                            works,
                            deployment.revision()));
        }
    }

    synchronized void begin(String instance, Instant now) {
        List<JobRunStatus> all = runs.computeIfAbsent(instance, _ -> new ArrayList<>());
        int number = all.size() + 1;
        var attempt = new JobRunStatus.Attempt(number, "peer-0", JobRunStatus.State.RUNNING, -1, "");
        all.add(new JobRunStatus(
                number, 1, JobRunStatus.State.RUNNING, now, Optional.empty(), 0, 0, "", List.of(attempt)));
    }

    synchronized void end(String instance, int exit, Instant now) {
        JobRunStatus run = runs.get(instance).removeLast();
        JobRunStatus.State state = exit == 0 ? JobRunStatus.State.SUCCEEDED : JobRunStatus.State.FAILED;
        String reason = exit == 0 ? "" : "exit code " + exit;
        var attempt = new JobRunStatus.Attempt(run.number(), "peer-0", state, exit, reason);
        int failed = exit == 0 ? 0 : 1;
        runs.get(instance)
                .add(new JobRunStatus(
                        run.number(),
                        1,
                        state,
                        run.started(),
                        Optional.of(now),
                        1 - failed,
                        failed,
                        reason,
                        List.of(attempt)));
    }
}
