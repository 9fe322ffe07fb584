package network.mycelium.capsules.provider.job;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.CapsuleBody;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.ResultBody;
import network.mycelium.capsules.core.job.TaskEnds;
import network.mycelium.capsules.core.job.TaskSpec;
import network.mycelium.capsules.core.job.Vote;
import network.mycelium.capsules.job.JobState;
import network.mycelium.capsules.job.TaskStatus;
import network.mycelium.capsules.provider.capsule.TestCapsuleNode;
import network.mycelium.capsules.provider.task.ContentPins;
import network.mycelium.capsules.provider.task.JobMembers;
import network.mycelium.capsules.provider.task.JobSettings;
import network.mycelium.capsules.provider.task.RunnerDirectory;
import network.mycelium.capsules.provider.task.TestContent;
import network.mycelium.component.Architectures;
import network.mycelium.component.Director;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.identity.Statement;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Access;
import network.mycelium.trust.Standing;
import network.mycelium.trust.Trust;

/// Jobs, members and results of the member oak, without threads, disks or signatures.
final class TestJobs {
    static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    static final InstantSource CLOCK = InstantSource.fixed(NOW);
    private static final Map<String, PeerId> PEERS = new ConcurrentHashMap<>();

    final TestContent content = new TestContent();
    final ContentPins pins = new ContentPins(content.store);
    final Action action = TestContent.wasm(content.file("module"), Map.of(), Action.Limits.DEFAULT);
    final TestMarket market = new TestMarket();
    final Set<PeerId> distrusted = new HashSet<>();
    /// The architectures of the other members that have loaded the component.
    final Map<PeerId, String> announced = new HashMap<>();
    final List<Capsule> stored = new ArrayList<>();
    final Capsules capsules = Fakes.of(
            Capsules.class,
            Map.of(
                    "find",
                    a -> stored.stream()
                            .filter(one -> one.id().equals(a.getFirst()))
                            .findFirst()));

    private final Map<PeerId, Member> certified = new HashMap<>();
    final JobMembers members = new JobMembers(
            peer("oak"),
            Fakes.of(
                    NetworkIdentity.class,
                    Map.of("member", a -> Optional.ofNullable(certified.get((PeerId) a.getFirst())))));

    boolean runsLocally = true;

    TestJobs() {
        List.of("oak", "elm", "ash", "yew").forEach(name -> certify(name, Access.STANDARD, List.of(), false));
    }

    static PeerId peer(String name) {
        return PEERS.computeIfAbsent(name, _ -> TestCapsuleNode.key(name).self());
    }

    /// The words of a cell in a table; none for an empty cell.
    static List<String> words(String cell) {
        return cell == null ? List.of() : List.of(cell.split(" ", -1));
    }

    void certify(String name, Access access, List<String> roles, boolean revoked) {
        PeerId peer = peer(name);
        certified.put(
                peer,
                new Member(
                        peer, name, access, roles, Map.of(), peer, Instant.EPOCH, Statement.NEVER, revoked, List.of()));
    }

    RunnerDirectory directory() {
        Director director = Fakes.of(
                Director.class,
                Map.of(
                        "nodes",
                        _ -> announced.keySet().stream().map(this::report).toList()));
        Presence presence = Fakes.of(Presence.class, Map.of("state", _ -> Presence.State.ALIVE));
        Trust trust = Fakes.of(
                Trust.class,
                Map.of(
                        "of",
                        a -> new Standing(distrusted.contains((PeerId) a.getFirst()) ? 0.1 : 0.5, Map.of(), 0, 0)));
        return new RunnerDirectory(
                members,
                market.resources(members.self()),
                CLOCK,
                () -> new JobSettings(runsLocally, Access.FULL, 0.3, Duration.ofDays(1), 1000),
                () -> Optional.of(market.market(members.self())),
                () -> Optional.of(presence),
                () -> Optional.of(director),
                () -> Optional.of(trust));
    }

    private Director.NodeReport report(PeerId peer) {
        Map<String, String> status =
                Map.of(RunnerDirectory.STATUS_LINE, "ready", Architectures.LABEL, announced.get(peer));
        return new Director.NodeReport(
                peer.toString(), members.name(peer), true, Optional.empty(), Set.of(), Map.of(), List.of(), 0, status);
    }

    JobBody.Builder body() {
        return JobBody.builder(action);
    }

    QueuedJob queue(JobBody.Builder body) {
        return new QueuedJob(capsule("oak", body.build()), true, Optional.empty(), Set.of(), pins.holding());
    }

    /// A job with `--each`.
    QueuedJob sweep() {
        return queue(body().each(Optional.of(content.directoryOf(1))));
    }

    private Capsule capsule(String signer, CapsuleBody body) {
        var header = new Capsule.Header("", NOW, List.of(), Optional.empty());
        stored.add(new Capsule(TestContent.cid("capsule " + stored.size()), peer(signer), header, body, new byte[0]));
        return stored.getLast();
    }

    Outcome printed(String text) {
        return new Outcome(0, "", Optional.empty(), Optional.of(content.file(text)), Optional.empty(), 1);
    }

    static Outcome wrote(Cid directory) {
        return new Outcome(0, "", Optional.of(directory), Optional.empty(), Optional.empty(), 1);
    }

    static Outcome exited(int code, String failure) {
        return new Outcome(code, failure, Optional.empty(), Optional.empty(), Optional.empty(), 1);
    }

    /// Stores one result for each of the signers, whose names are separated by spaces.
    List<Vote> results(String signers, Outcome outcome) {
        var body = new ResultBody(TestContent.cid("job"), "", action, outcome, ResultBody.Usage.NONE);
        return words(signers).stream()
                .map(signer -> Vote.of(capsule(signer, body), false))
                .toList();
    }

    TaskStatus accepted(String task, String signers, Outcome outcome) {
        return TaskEnds.accepted(task, results(signers, outcome), List.of(), false);
    }

    static TaskStatus notRun(String task, String reason) {
        return new TaskStatus(task, JobState.FAILED, List.of(), Optional.empty(), List.of(), List.of(), false, reason);
    }

    QueuedJob ended(QueuedJob job, TaskStatus... tasks) {
        for (TaskStatus task : tasks) {
            job.taskEnded(new EndedTask(TaskSpec.of("", action).actionId(), task));
        }
        return job;
    }
}
