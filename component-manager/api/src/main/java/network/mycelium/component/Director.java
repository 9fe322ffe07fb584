package network.mycelium.component;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.component.state.DrainParticipant;
import network.mycelium.identity.IdentityException;
import org.osgi.annotation.versioning.ProviderType;

/// Does on this node what the network directs, and shows how far the network has come. A service while the
/// node belongs to a network; thread-safe.
@ProviderType
public interface Director {
    /// A directive cannot be given; the message says why, and what to do.
    final class RefusedException extends Exception {
        private static final long serialVersionUID = 1L;

        public RefusedException(String message, Throwable cause) {
            super(message, cause);
        }

        /// Whether somebody else changed the same since the caller read it: what comes of the present state may be
        /// signed.
        public boolean isOutdated() {
            return getCause() instanceof IdentityException why && why.kind() == IdentityException.Kind.CHANGED;
        }
    }

    /// Signs a directive in this node's name. Where the network asks for several signatures, it waits for the
    /// others.
    ///
    /// @param force also where it selects no member, no index has such a version, or nobody runs what it
    ///     changes from
    /// @return the directive as signed
    /// @throws RefusedException if it makes no sense, or does nothing now and is not forced; nothing is
    ///     signed then
    Directive direct(Directive directive, boolean force) throws RefusedException;

    /// Signs a directive even if it has no effect yet.
    ///
    /// @deprecated use [#direct(Directive, boolean)], which can refuse a directive that selects nothing
    @Deprecated
    default Directive direct(Directive directive) throws RefusedException {
        return direct(directive, true);
    }

    /// As [#direct], in place of what the caller read and of nothing else: so it undoes no change that the caller did
    /// not see.
    ///
    /// @param read what was directed of the same; empty: nothing
    /// @throws RefusedException also if something else is directed now, see [RefusedException#isOutdated]
    Directive replace(Optional<Directive> read, Directive directive, boolean force) throws RefusedException;

    /// Why [#direct] would refuse directives that are signed one after the other. Nothing is signed.
    ///
    /// @param newRoles roles that members are about to take, so that it is no objection that none has them yet
    /// @return the objections by [Directive#key], for those that have some
    default Map<String, List<String>> objections(List<Directive> planned, Set<String> newRoles, boolean force) {
        return Map.of();
    }

    /// Which of these components, each `NAME[@VERSIONS]`, no index lists.
    ///
    /// @return for each of those, a sentence that says what is available
    default Map<String, String> unlisted(Set<String> specs) {
        return Map.of();
    }

    /// Makes a directive of the one that holds. It is made again whenever somebody else changed that meanwhile, so
    /// both changes hold in the end.
    ///
    /// @param key a component, or one instance as `COMPONENT/INSTANCE`
    /// @param next gets what is directed now; empty: nothing
    /// @throws RefusedException as [#direct]
    /// @throws E what `next` throws
    default <E extends Exception> Directive change(String key, Next<E> next, boolean force) throws RefusedException, E {
        int tries = 0;
        while (true) {
            Optional<Directive> now =
                    directives().stream().filter(one -> one.key().equals(key)).findFirst();
            try {
                return replace(now, next.after(now), force);
            } catch (RefusedException e) {
                if (!e.isOutdated() || ++tries == MOST_TRIES) {
                    throw e;
                }
            }
        }
    }

    /// The maximum number of attempts of [#change].
    int MOST_TRIES = 10;

    /// What is to be directed after what is directed now.
    interface Next<E extends Exception> {
        Directive after(Optional<Directive> now) throws E;
    }

    /// Takes a directive back, signed in this node's name: what runs for it is unloaded unless somebody else
    /// needs it.
    ///
    /// @param key a component, or one instance as `COMPONENT/INSTANCE`
    /// @throws RefusedException if there is none for that
    void withdraw(String key) throws RefusedException;

    /// The same of what the caller read, and of nothing else.
    ///
    /// @throws RefusedException also if something else is directed now, see [RefusedException#isOutdated]
    void withdraw(Directive read) throws RefusedException;

    /// What holds now, in the order of the components' names.
    List<Directive> directives();

    /// How far a directive that changes versions in waves has come, as this node sees it: whom it waits for,
    /// or why it was stopped. Empty if nothing holds it up.
    String course(Directive directive);

    /// In which waves the members change their versions, as this node sees it now. Where all who should go
    /// first have moved or left, others do: so it need not be the order that was signed.
    ///
    /// @return the peer ids of each wave, without those who left or should not run it any more
    List<List<String>> waves(Directive directive);

    /// Something that was said, and is not followed.
    ///
    /// @param kind `directive`, `role`, `member-roles`, `task`, or `report` of a member
    /// @param key what it is about
    /// @param signers who said it, as peer ids
    /// @param why it is not followed
    record Ignored(String kind, String key, List<String> signers, String why) {}

    /// What this node does not follow because it makes no sense, at most 256.
    List<Ignored> ignored();

    /// What a member runs, as it last told.
    ///
    /// @param peer its peer id
    /// @param alive whether it was heard within the last three seconds
    /// @param roles see [Roles#of]
    /// @param untaken roles that it should have and has not, with why
    /// @param maintenance until when it is in maintenance, if it is
    /// @param components what it runs, and what became of rollouts there
    /// @param leftOut how many components its report had no room for
    /// @param status what other bundles tell of themselves there, by name
    record NodeReport(
            String peer,
            String name,
            boolean alive,
            Optional<Instant> maintenance,
            Set<String> roles,
            Map<String, String> untaken,
            List<Running> components,
            int leftOut,
            Map<String, String> status) {
        /// A complete report of a node that has taken all its roles.
        public NodeReport(
                String peer,
                String name,
                boolean alive,
                Optional<Instant> maintenance,
                Set<String> roles,
                List<Running> components) {
            this(peer, name, alive, maintenance, roles, Map.of(), components, 0);
        }

        /// One that tells nothing else of itself.
        public NodeReport(
                String peer,
                String name,
                boolean alive,
                Optional<Instant> maintenance,
                Set<String> roles,
                Map<String, String> untaken,
                List<Running> components,
                int leftOut) {
            this(peer, name, alive, maintenance, roles, untaken, components, leftOut, Map.of());
        }

        /// Whether it reports a component, or an instance as `COMPONENT/INSTANCE`, in any state.
        ///
        /// @since 3.16
        public boolean has(String key) {
            return components.stream().anyMatch(one -> one.component().equals(key));
        }

        /// Whether it reports a component or an instance as `ACTIVE`.
        ///
        /// @since 3.16
        public boolean runs(String key) {
            return components.stream()
                    .anyMatch(one -> one.component().equals(key) && one.state().equals("ACTIVE"));
        }

        /// @since 3.16
        public boolean isInMaintenance(Instant now) {
            return maintenance.filter(now::isBefore).isPresent();
        }
    }

    /// @param version empty if it does not run; of `REJECTED` and `HALTED` the number of the directive
    /// @param state as in [ComponentStatus.State], with `STARTING` also while it is downloaded or waits for
    ///     another load; `MISSING`: it should run and does not; `REJECTED`: the
    ///     node tried the version and went back; `HALTED`: the node saw too many fail
    /// @param problem why it does not run as directed, or empty
    /// @param replicas how many replicas of an instance the node has; `state` is that of the worst
    record Running(String component, String version, String state, String problem, int replicas) {
        /// Of a component, or of a single replica.
        public Running(String component, String version, String state, String problem) {
            this(component, version, state, problem, 1);
        }
    }

    /// All members, in the order of their names.
    List<NodeReport> nodes();

    /// The members that are alive, in the order of their names. This node, guests and members in maintenance are among
    /// them. Use [Member#hasAccess] to select by access, and [Rendezvous] to choose among them.
    ///
    /// @since 3.16
    default List<NodeReport> liveNodes() {
        return nodes().stream().filter(NodeReport::alive).toList();
    }

    /// The [live members][#liveNodes] that [run][NodeReport#runs] a component or an instance.
    ///
    /// @since 3.16
    default List<NodeReport> liveNodesRunning(String key) {
        return liveNodes().stream().filter(node -> node.runs(key)).toList();
    }

    /// The [live members][#liveNodes] that publish a status line. A bundle announces itself that way if several
    /// components can contain it, or if the others need a value from it.
    ///
    /// @since 3.16
    default List<NodeReport> liveNodesAnnouncing(String statusLine) {
        return liveNodes().stream()
                .filter(node -> node.status().containsKey(statusLine))
                .toList();
    }

    /// How well a node knows its network since it started.
    enum Stage {
        /// It has heard no other member yet, and begins nothing.
        DISCOVERY,
        /// It is heard, and gives all others time to tell that they live before it takes anything over.
        REGISTRATION,
        /// It does its part.
        SETTLED
    }

    /// Of this node, now.
    Stage stage();

    /// Starts or ends maintenance of this node. Meanwhile its replicas run elsewhere, components directed to all
    /// nodes keep running, and nothing is loaded or updated here. Maintenance ends by itself and survives a
    /// restart.
    ///
    /// @param until empty: now
    /// @throws RefusedException if that cannot be kept on disk
    void maintain(Optional<Instant> until) throws RefusedException;

    /// The components and instances that have yet to leave this node; empty while it is not in maintenance.
    default Optional<List<DrainParticipant.Remaining>> undrained() {
        return Optional.empty();
    }

    /// The peer ids of the members on which a directive's component should run now.
    List<String> placement(Directive directive);

    /// How many replicas each member of [#placement] should run now, by peer id.
    default Map<String, Integer> replicas(Directive directive) {
        return placement(directive).stream().collect(Collectors.toMap(peer -> peer, peer -> 1));
    }

    /// Why an instance has fewer places than it asks for, such as a node with its data that is unreachable. One line
    /// for each reason; empty if it has all.
    default List<String> shortfall(Directive directive) {
        return List.of();
    }

    /// Whether a component should run on this node now, for its own directive or for an instance.
    boolean isDirectedHere(String component);

    /// How one member stands to a directive.
    ///
    /// @param chosen whether it should run there
    /// @param why what speaks for it, or the constraint that excludes it with what is asked and what there is
    record Candidate(String peer, String name, boolean chosen, String why) {}

    /// Where a directive's component or instance would run if it held now, member by member in the order of their
    /// names. Nothing is signed.
    List<Candidate> explain(Directive directive);
}
