package network.mycelium.spores.provider.group;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import network.mycelium.identity.IdentityException;
import network.mycelium.libp2p.PeerId;
import network.mycelium.spores.core.raft.Raft;
import network.mycelium.spores.core.raft.membership.Configuration;
import network.mycelium.spores.provider.group.GroupLogs.Journal;
import network.mycelium.spores.provider.raft.Group;
import network.mycelium.spores.provider.raft.Peers;
import network.mycelium.spores.provider.raft.Position;
import network.mycelium.spores.provider.raft.PrimaryGroup;
import network.mycelium.spores.provider.surroundings.ClusterView;
import network.mycelium.spores.provider.surroundings.Founding;
import network.mycelium.spores.provider.surroundings.MemberReport;
import network.mycelium.spores.provider.surroundings.Reports;
import network.mycelium.storage.Log;
import network.mycelium.storage.StorageException;

/// Keeps this node's member of the group: begins it, replaces it when a later group takes the place of its own,
/// and while it leads, has the group change as [Membership] decides.
///
/// Each node that runs the component has a member that could join at once; those that do not belong to the
/// group hear nothing and cost next to nothing.
///
/// Threading: [#look] comes from one thread at a time; all else may come from any.
final class GroupKeeper implements PrimaryGroup, AutoCloseable {
    /// Makes a member; tests have their own.
    interface Members {
        Group start(String group, String name, Log log);
    }

    private static final long ACCEPTED_SECONDS = 5;

    /// How long a reachable node may take to join an election.
    private static final long START_MILLIS = 60_000;

    private static final Logger LOG = System.getLogger(GroupKeeper.class.getName());

    private record Member(Journal journal, String name, Group group) {}

    private final ClusterView network;
    private final GroupLogs logs;
    private final Succession succession;
    private final Candidates candidates;
    private final Members members;
    private final Membership membership;
    private final long leaderTimeoutMillis;
    private final LongSupplier clock;
    private volatile Member member;
    private volatile String why = "the component spores is starting";
    private long led;
    private boolean wasLed;

    /// @param leaderTimeout after this long without a leader, a member checks whether it still belongs to the
    ///     group
    /// @param clock milliseconds that only grow
    GroupKeeper(
            ClusterView network,
            GroupLogs logs,
            Members members,
            Membership membership,
            Duration leaderTimeout,
            LongSupplier clock) {
        this.network = network;
        this.logs = logs;
        this.succession = new Succession(network, logs);
        this.candidates = new Candidates(network);
        this.members = members;
        this.membership = membership;
        this.leaderTimeoutMillis = leaderTimeout.toMillis();
        this.clock = clock;
    }

    /// Sees how things stand, and does what is to be done.
    ///
    /// @return whether there is more to do at once
    boolean look() {
        try {
            Optional<Founding> said = network.founding();
            Member now = member;
            if (said.isPresent() && now == null) {
                // The latest comes first.
                logs.all().stream()
                        .findFirst()
                        .filter(journal -> !journal.group().equals(said.get().group()))
                        .filter(journal -> !isReplaced(journal, said.get()))
                        .ifPresentOrElse(this::resume, () -> enter(said.get()));
            } else if (said.isPresent() && isReplaced(now.journal(), said.get())) {
                leave(now);
                enter(said.get());
            } else if (now == null && said.isEmpty()) {
                return begin();
            }
            return member != null && tend(member);
        } catch (IdentityException e) {
            tell("the Raft group cannot be created yet: " + e.getMessage());
            return false;
        } catch (StorageException e) {
            tell("this node's journal of the group cannot be used: " + e.getMessage());
            return false;
        }
    }

    /// A later group takes the place of one once somebody belongs to it: until then the journals of that one are all
    /// that there is.
    private boolean isReplaced(Journal journal, Founding said) {
        return !journal.group().equals(said.group())
                && journal.epoch() <= said.epoch()
                && (said.epoch() == 1
                        || said.member().equals(name(journal))
                        || !Reports.of(network, said.group()).members().isEmpty());
    }

    private String name(Journal journal) {
        return journal.member(network);
    }

    private void tell(String problem) {
        if (!why.equals(problem)) {
            why = problem;
            if (!problem.isEmpty()) {
                LOG.log(Level.INFO, "the primary spore: {0}", problem);
            }
        }
    }

    // The first group.

    /// The journal is there before anybody hears of the group: else a lost one could not be told from a new one.
    private boolean begin() throws IdentityException {
        Optional<String> founder = network.founder();
        if (founder.isPresent()) {
            tell("the Raft group does not exist yet; " + founder.get());
            network.second();
            return false;
        }
        Journal first = logs.all().stream()
                .filter(journal -> journal.epoch() == 1)
                .findFirst()
                .orElseGet(() -> {
                    String mark = logs.newMark();
                    return new Journal("1-" + mark, mark);
                });
        String name = name(first);
        if (!logs.hasBegun(first)) {
            logs.begin(first, name, Optional.empty());
        }
        logs.close(first);
        tell(network.found(new Founding(1, name, Founding.NOTHING), true));
        return network.founding().isPresent();
    }

    // This node's member.

    private void enter(Founding said) {
        List<Journal> before = new ArrayList<>(logs.all());
        resume(succession.journal(said, before));
        before.removeIf(journal -> journal.group().equals(said.group()));
        before.forEach(old -> succession.retire(old, said));
    }

    private void resume(Journal journal) {
        String name = name(journal);
        Group group = members.start(journal.group(), name, logs.open(journal));
        member = new Member(journal, name, group);
        led = clock.getAsLong();
        wasLed = false;
        LOG.log(Level.INFO, "this node is a member of the group {0} as {1}", journal.group(), name);
    }

    private void leave(Member old) throws StorageException {
        if (old != null) {
            member = null;
            try {
                old.group().close();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (Exception e) {
                LOG.log(Level.WARNING, "a Raft member did not shut down cleanly", e);
            }
            logs.close(old.journal());
        }
    }

    // While there is one.

    private boolean tend(Member own) {
        Raft.Status status = own.group().status();
        Optional<String> stopped = own.group().stopped();
        if (stopped.isPresent()) {
            tell("this node's Raft member has stopped: " + stopped.get());
            // The next look starts it again from its journal, as after a boot: the disk may have space by now.
            if (clock.getAsLong() - led >= leaderTimeoutMillis) {
                leave(own);
            }
        } else if (!status.leader().isEmpty()) {
            led = clock.getAsLong();
            wasLed = true;
            tell("");
            return status.leads() && change(own, status.configuration());
        } else if (status.configuration().members().contains(own.name())) {
            await(own, status.configuration());
        } else {
            tell(members().isEmpty() ? "no member of the Raft group is reachable" : "");
        }
        return false;
    }

    private boolean isGone(String node, Set<String> removed) {
        return !network.belongs(node) || removed.contains(node) || network.hasLeft(node);
    }

    private boolean change(Member own, Configuration configuration) {
        try {
            Set<String> removed = own.group().readLocal(Candidates::removed).get(ACCEPTED_SECONDS, TimeUnit.SECONDS);
            Reports.of(network, own.journal().group()).waiting().forEach(own.group()::notifyRemoved);
            long now = clock.getAsLong();
            Optional<Membership.Step> step = membership.next(
                    now,
                    configuration,
                    own.name(),
                    candidates.of(own.journal().group(), own.name(), removed, now),
                    name -> isGone(Peers.node(name), removed));
            if (step.isEmpty()) {
                return false;
            }
            own.group().change(step.get().changes()).get(ACCEPTED_SECONDS, TimeUnit.SECONDS);
            LOG.log(
                    Level.INFO,
                    "the group changes, {0}: {1}",
                    step.get().why(),
                    step.get().shown(network::name));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // A learner that has not caught up, or the change before: both end.
            LOG.log(Level.DEBUG, "the group does not change yet: {0}", e.getMessage());
        }
        return true;
    }

    /// There is no leader, or this node was removed and did not hear of it.
    private void await(Member own, Configuration configuration) {
        Position last = own.group().last();
        LaterLogs later = LaterLogs.of(network, own.journal().group(), configuration, last, wasLed);
        boolean founds =
                network.founding().filter(said -> said.begins(own.name(), last)).isPresent();
        if (configuration.voters().equals(Set.of(own.name())) && (founds || later == LaterLogs.NONE)) {
            // Nobody else can lead: it need not wait for silence.
            own.group().takeOver();
        } else if (later == LaterLogs.CERTAIN || later == LaterLogs.LIKELY && clock.getAsLong() - led < START_MILLIS) {
            own.group().extendRestartWait();
        }
        long timeout =
                Math.max(leaderTimeoutMillis, 3 * own.group().electionTimeout().toMillis());
        if (!own.group().isRemoved() && clock.getAsLong() - led < timeout) {
            return;
        }
        Reports reports = Reports.of(network, own.journal().group());
        // Reports may be old, so they only confirm that the leader's notice is not a stranger's.
        if (own.group().isRemoved() && reports.goesOnWithout(own.journal().mark(), configuration)) {
            LOG.log(Level.INFO, "this node is no longer a member of the group; its journal is retained");
            leave(own);
            succession.removed(own.journal());
        } else {
            tell(LostMajority.told(configuration, own.name(), network, reports));
        }
    }

    /// Whether the majority has been away for so long that it may never come back, and can be done without.
    boolean isLost(Duration time) {
        Member own = member;
        return own != null
                && own.group().silence().compareTo(time) > 0
                && Reports.of(network, own.journal().group())
                        .areHalf(own.group().status().configuration(), own.name());
    }

    /// What the network is told; empty while there is nothing to tell.
    Optional<MemberReport> report() {
        Member own = member;
        if (own == null || own.group().stopped().isPresent()) {
            return Optional.empty();
        }
        return Optional.of(MemberReport.of(
                own.journal().group(),
                own.name(),
                own.group().status(),
                own.group().last()));
    }

    @Override
    public Optional<Group> here() {
        return Optional.ofNullable(member)
                .filter(own -> own.group().status().configuration().members().contains(own.name()))
                .map(Member::group);
    }

    /// Epoch of the group whose store this node uses; 0 before the first one.
    long epoch() {
        Member own = member;
        return own != null
                ? own.journal().epoch()
                : network.founding().map(Founding::epoch).orElse(0L);
    }

    boolean votes() {
        Member own = member;
        return own != null && own.group().status().configuration().votes(own.name());
    }

    /// See [Restarts].
    Optional<String> objection(Optional<Duration> held) {
        Member own = member;
        return own == null
                ? Optional.empty()
                : Restarts.objection(
                        own.name(),
                        own.group().status().configuration(),
                        Reports.of(network, own.journal().group()).heard(own.name()),
                        held);
    }

    @Override
    public List<PeerId> members() {
        Member own = member;
        if (own != null) {
            Raft.Status status = own.group().status();
            if (status.configuration().members().contains(own.name())) {
                return status.configuration().members().stream()
                        .sorted(Comparator.comparing(name -> !name.equals(status.leader())))
                        .map(Peers::peer)
                        .toList();
            }
        }
        return own == null
                ? List.of()
                : Reports.of(network, own.journal().group()).members();
    }

    @Override
    public String why() {
        return why;
    }

    /// Stops gracefully. One of two members leaves the group, so that the other can continue alone. In a larger
    /// group, a leader transfers its leadership.
    @Override
    public void close() {
        Member own = member;
        if (own != null) {
            GracefulLeave.say(own.group(), own.name());
        }
        stop();
    }

    /// Ends without a word to the others.
    void stop() {
        leave(member);
    }

    /// What [#force] would do now.
    ///
    /// @throws IllegalStateException if there is nothing to force
    ForcePlan plan() {
        Member own = member;
        if (own == null) {
            throw new IllegalStateException("This node is not a member of the primary spore: " + why + ".");
        }
        return ForcePlan.of(network, own.journal(), own.group(), () -> logs.store(own.journal()));
    }

    /// Begins a later group with what the member has that knows most, where too few are left of the present one.
    ///
    /// @param arbiter asked for the epoch
    /// @return what to tell people
    String force(ForcePlan plan, LongPredicate arbiter) throws IdentityException {
        long epoch = plan.founding().epoch();
        logs.requireSpace(plan.journal());
        if (!arbiter.test(epoch)) {
            throw new IllegalStateException(
                    "Another partition of the network continues the group: it has claimed epoch " + epoch + ".");
        }
        return network.found(plan.founding(), false);
    }
}
