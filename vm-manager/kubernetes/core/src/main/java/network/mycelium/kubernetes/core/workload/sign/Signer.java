package network.mycelium.kubernetes.core.workload.sign;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import network.mycelium.containers.ReplicaStatus;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.workload.NativeNames;
import network.mycelium.kubernetes.core.workload.compile.CompiledObject;
import network.mycelium.kubernetes.core.workload.field.Findings;

/// Signs what differs between compiled objects and native deployments. It keeps nothing that another node needs to
/// continue. For one thread.
public final class Signer {
    public static final String AWAITING_APPROVAL = "AwaitingApproval";
    public static final String IMAGE_FAILED = "ErrImagePull";
    public static final String REFUSED = "FailedCreate";

    /// A secret that no document names stays this long, for the replicas that are still stopping or rolling back.
    private static final Duration VALUE_RETENTION = Duration.ofMinutes(2);

    private final NativeWrites writes;
    private final Executor quick;
    private final Executor pulling;
    private final InstantSource clock;
    private final Operations operations;
    /// The content that each secret is known to have.
    private final Map<String, String> verified = new HashMap<>();

    private final Map<String, Instant> unusedSince = new HashMap<>();
    private final Map<String, Instant> stoppedSince = new HashMap<>();
    private Set<String> values = Set.of();

    /// @param quick runs the operations that need no image
    /// @param pulling runs those that may download one
    /// @param finished called on an operation's thread when it ends
    public Signer(NativeWrites writes, Executor quick, Executor pulling, InstantSource clock, Runnable finished) {
        this.writes = writes;
        this.quick = quick;
        this.pulling = pulling;
        this.clock = clock;
        this.operations = new Operations(clock, finished);
    }

    /// Begins a pass. The caller reads the native deployments afterwards.
    public void begin() {
        operations.collect();
        values = writes.values();
        verified.keySet().retainAll(values);
    }

    /// Takes the next step for an object, without waiting for it.
    ///
    /// @return why the object is not in effect; empty if it is, or is about to be
    public Optional<Findings.Obstacle> sign(CompiledObject compiled, Optional<NativeDeployment> deployed) {
        String instance = compiled.instance();
        SigningPlan.Step step = new SigningPlan(compiled, deployed, stoppedFor(instance, deployed)).next();
        boolean needsValues = step instanceof SigningPlan.Apply
                || deployed.filter(present -> compiled.hasProgramOf(present.signed()))
                                .isPresent()
                        && compiled.findings().obstacle().isEmpty();
        List<Optional<Findings.Obstacle>> unsealed = new ArrayList<>();
        if (needsValues) {
            compiled.values().forEach((name, content) -> {
                if (!isSealed(name, content)) {
                    unsealed.add(seal(name, content));
                }
            });
        }
        Optional<Findings.Obstacle> ofValues =
                unsealed.stream().flatMap(Optional::stream).findFirst();
        // Operators approve the secrets and the document together.
        boolean waitsForValues = !unsealed.stream()
                .allMatch(why -> why.filter(obstacle -> obstacle.reason().equals(AWAITING_APPROVAL))
                        .isPresent());
        Optional<Findings.Obstacle> ofDocument = switch (step) {
            case SigningPlan.Wait(var why) -> {
                operations.settle(instance);
                yield why;
            }
            case SigningPlan.Apply _ when waitsForValues -> Optional.empty();
            case SigningPlan.Apply(var document) ->
                run(
                        instance,
                        document,
                        compiled.key().kind() == Kind.SERVICE ? quick : pulling,
                        () -> writes.apply(document));
            case SigningPlan.Patch(var fields) -> run(instance, fields, quick, () -> writes.patch(fields));
            case SigningPlan.Delete _ -> delete(deployed.orElseThrow());
        };
        return ofDocument.or(() -> ofValues);
    }

    private Duration stoppedFor(String instance, Optional<NativeDeployment> deployed) {
        if (deployed.filter(present -> present.signed().isTrue(CompiledObject.OWNER, SigningPlan.STOPPED))
                .isEmpty()) {
            stoppedSince.remove(instance);
            return Duration.ZERO;
        }
        return Duration.between(stoppedSince.computeIfAbsent(instance, _ -> clock.instant()), clock.instant());
    }

    private Optional<Findings.Obstacle> run(
            String instance, Object content, Executor executor, Operations.Action action) {
        return operations.run(instance, content, () -> writes.proposal(instance), executor, action);
    }

    private boolean isSealed(String name, String content) {
        if (operations.isRunning(name)) {
            return false;
        }
        if (!content.equals(verified.get(name)) && !writes.hasValue(name, content)) {
            verified.remove(name);
            return false;
        }
        // Also if it is equal, so that both are one string, which compares at once.
        verified.put(name, content);
        operations.settle(name);
        return true;
    }

    private Optional<Findings.Obstacle> seal(String name, String content) {
        return operations.run(
                name, content, () -> writes.valueProposal(name), quick, () -> writes.putValue(name, content));
    }

    /// Removes the deployment of a deleted object.
    ///
    /// @return why it is still there; empty if it is about to go
    public Optional<Findings.Obstacle> delete(NativeDeployment deployed) {
        String instance = deployed.instance();
        stoppedSince.remove(instance);
        return run(instance, "delete " + deployed.signed().text("uid"), quick, () -> writes.delete(instance));
    }

    /// Removes the secrets that nothing has used for a while.
    public void collectValues(Collection<CompiledObject> compiled, Collection<NativeDeployment> deployed) {
        Set<String> unused = new HashSet<>(values);
        unused.removeIf(name -> !name.startsWith(NativeNames.VALUE_PREFIX));
        compiled.forEach(each -> unused.removeAll(each.values().keySet()));
        for (NativeDeployment each : unused.isEmpty() ? List.<NativeDeployment>of() : deployed) {
            Stream.of(each.signed(), each.standing())
                    .flatMap(document -> document.children("setup", "projections").stream())
                    .forEach(projection -> unused.remove(projection.text("secret")));
            if (each.isUpdating()
                    || each.replicas().stream().filter(ReplicaStatus::ready).count() < each.desired()
                            && !each.signed().has("job")) {
                String prefix = NativeNames.valuePrefix(each.instance());
                unused.removeIf(name -> name.startsWith(prefix));
            }
        }
        unusedSince.keySet().retainAll(unused);
        Instant now = clock.instant();
        for (String name : unused) {
            if (unusedSince
                    .computeIfAbsent(name, _ -> now)
                    .plus(VALUE_RETENTION)
                    .isBefore(now)) {
                operations.run(name, "remove", () -> writes.valueProposal(name), quick, () -> writes.removeValue(name));
            }
        }
    }
}
