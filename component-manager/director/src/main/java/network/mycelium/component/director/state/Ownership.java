package network.mycelium.component.director.state;

import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.component.Directive;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.member.NetworkView;
import network.mycelium.component.director.member.NodeState;
import network.mycelium.component.director.member.Placement;
import network.mycelium.component.state.StateBinding;
import network.mycelium.component.state.StateBinding.Start;
import network.mycelium.component.state.StateHolder;
import network.mycelium.component.state.StateUnavailableException;

/// This node's part in the ownership of data. Ownership leaves a node only by that node's own durable write, by a
/// standby's fence, or by an operator's choice, so no partition yields two owners. Thread-safe.
public final class Ownership {
    private final StateLedger ledger;
    private final OwnInventory inventory;
    private final Supplier<? extends Collection<StateHolder>> holders;
    private final Function<Collection<StateHolder>, Set<String>> awaited;
    private final String self;
    private final InventoryReports reports = new InventoryReports();
    private Map<String, Directive> directives = Map.of();
    private List<String> absent = List.of();
    /// Null before the first look, as is `inherited`.
    private NetworkView network;
    /// The instances that this node had when it started.
    private Set<String> inherited;

    private Set<String> listed = Set.of();
    private Set<String> unlisted = Set.of();

    /// @param awaited gives the components that have further holders than the given ones
    public Ownership(
            StateLedger ledger,
            Supplier<? extends Collection<StateHolder>> holders,
            Function<Collection<StateHolder>, Set<String>> awaited) {
        this.awaited = awaited;
        this.ledger = ledger;
        this.inventory = new OwnInventory(ledger);
        this.holders = holders;
        this.self = ledger.self();
    }

    /// Updates this node's inventory, and binds the data that an older version left here.
    ///
    /// @param now settled once this node has also synced its ledger
    /// @param unreachable names of the members that may run instances and are not heard
    /// @param held keys of the instances that this node has
    public synchronized void observe(
            List<Directive> instances, NetworkView now, List<String> unreachable, Set<String> held) throws IOException {
        network = now;
        absent = unreachable;
        directives = instances.stream().collect(Collectors.toMap(Directive::key, Function.identity()));
        if (inherited == null) {
            inherited = new HashSet<>(held);
        }
        list(now);
        reports.observe(now, ledger.digest());
        if (!now.settled()) {
            return;
        }
        for (Directive directive : instances) {
            Optional<Pin> pin =
                    ledger.view().pin(directive).filter(one -> one.copies().containsKey(self));
            if (pin.isPresent() && isStateful(directive)) {
                bindExisting(directive, pin.get(), held.contains(directive.key()));
            }
        }
        for (Binding update : DataBindings.updates(ledger.view(), instances, self)) {
            write(update);
        }
        inherited.retainAll(held);
    }

    /// See [InstanceStates#assign].
    public synchronized void assign(String key, int replica, String peer, boolean empty) throws IOException {
        requireSynced();
        if (directives.containsKey(key)) {
            throw new StateUnavailableException(key + " is still directed; run the command again");
        }
        write(DataBindings.next(ledger.view(), key, replica, peer, empty ? Start.EMPTY : Start.EXISTING));
    }

    private void list(NetworkView now) throws IOException {
        List<StateHolder> present = List.copyOf(holders.get());
        Set<String> incomplete = new HashSet<>(awaited.apply(present));
        present.stream().filter(one -> !one.isListed()).forEach(one -> incomplete.add(one.component()));
        unlisted = Set.copyOf(incomplete);
        for (Directive directive : directives.values()) {
            if (inherited.contains(directive.key())
                    && directive.state().shared().isEmpty()) {
                for (StateHolder holder : present) {
                    if (holder.component().equals(directive.component())) {
                        holder.adopt(directive);
                    }
                }
            }
        }
        inventory.update(now, directives, present);
        listed = present.stream()
                .map(StateHolder::component)
                .filter(component -> !incomplete.contains(component))
                .collect(Collectors.toUnmodifiableSet());
    }

    /// The components whose data is all in this node's stored inventory.
    public synchronized Set<String> listed() {
        return listed;
    }

    /// The components that are still listing their data.
    synchronized Set<String> unlisted() {
        return unlisted;
    }

    private void bindExisting(Directive directive, Pin pin, boolean isHeld) throws IOException {
        Optional<Binding> own = pin.ownedBy(self);
        if (own.isPresent()) {
            if (own.get().start() == Start.NEW && isHeld) {
                write(own.get().starting(Start.EXISTING));
            }
        } else if (pin.unbound() > 0
                // Which of the two copies is current, only their component knows.
                && !isReplicated(directive)
                && objection(directive, pin).isEmpty()) {
            claim(directive, pin);
        }
    }

    /// Starts and cancels the moves that take data off this node.
    ///
    /// @param destinations gives the best other node for an instance
    /// @param placed whether the instance is placed on this node
    public synchronized void evacuate(Function<String, Optional<String>> destinations, Predicate<String> placed)
            throws IOException {
        LiveMember member = network.living().get(self);
        if (!network.settled() || member == null) {
            return;
        }
        for (Directive directive : directives.values()) {
            Optional<Pin> pin = ledger.view().pin(directive);
            Optional<Binding> own = pin.flatMap(one -> one.ownedBy(self));
            if (own.isEmpty()) {
                continue;
            }
            String key = directive.key();
            Binding binding = own.get();
            boolean mustLeave = member.maintained() || !member.isSelected(directive);
            if (binding.isMoving()) {
                LiveMember target = network.living().get(binding.target());
                if (target == null
                        || isUnfit(target, key)
                        || (binding.draining() && (!mustLeave || target.maintained()))) {
                    write(binding.movingTo("", false));
                }
            } else if (binding.start() != Start.EXISTING && !pin.get().copies().containsKey(self)) {
                // An older version may have run it here, and its component has not reported yet.
                boolean isFree = binding.start() == Start.NEW && !inherited.contains(key);
                if (isUnfit(member, key) || (isFree && (mustLeave || !placed.test(key)))) {
                    Optional<String> next = destinations.apply(key);
                    if (next.isPresent()) {
                        write(binding.ownedBy(next.get(), binding.term()));
                    }
                }
            } else if (mustLeave && canMove(directive)) {
                Optional<String> next = destinations.apply(key);
                if (next.isPresent()) {
                    write(binding.movingTo(next.get(), true));
                }
            }
        }
    }

    private static boolean isUnfit(LiveMember member, String key) {
        return member.state().running().stream()
                .anyMatch(one -> one.component().equals(key) && one.state().equals(NodeState.UNFIT));
    }

    private Stream<StateHolder> holders(Directive directive) {
        return holders.get().stream().filter(one -> one.component().equals(directive.component()));
    }

    private boolean isStateful(Directive directive) {
        return directive.state().kind() != Directive.State.Kind.UNDECLARED
                || holders(directive).anyMatch(one -> one.isStateful(directive));
    }

    private boolean isReplicated(Directive directive) {
        return directive.state().kind() == Directive.State.Kind.REPLICATED
                || holders(directive).anyMatch(one -> one.isReplicated(directive));
    }

    /// Whether the instance's component moves its data.
    public boolean canMove(Directive directive) {
        return holders(directive).anyMatch(one -> one.canMove(directive.instance()));
    }

    /// How far the instance's move is; empty if its component does not say.
    public String progress(Directive directive) {
        return holders(directive)
                .map(one -> one.progress(directive.instance()))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("; "));
    }

    private Optional<String> objection(Directive directive, Pin pin) {
        boolean ranHere = inherited.contains(directive.key()) && pin.copies().containsKey(self);
        if (ranHere) {
            return Optional.empty();
        }
        List<String> pending = reports.pending(directive.component(), network, ledger.view());
        return Claims.objection(directive.key(), pin, network, absent, pending);
    }

    /// Of two nodes that claim the same replica, the one that wrote last wins.
    private Binding claim(Directive directive, Pin pin) throws IOException {
        Instant modified = pin.copies().get(self);
        int replica = Claims.replica(directive.key(), pin, network);
        var binding = new Binding(
                directive.key(),
                replica,
                ledger.view().generation(directive, replica),
                0,
                modified == null ? 1 : 2 + modified.getEpochSecond(),
                self,
                List.of(),
                "",
                modified == null ? Start.NEW : Start.EXISTING,
                isReplicated(directive),
                false);
        write(binding);
        return binding;
    }

    private void write(Binding next) throws IOException {
        inventory.write(next, network.name().apply(self), holders.get());
    }

    synchronized List<Binding> bindings(String key) {
        Directive directive = directives.get(key);
        return directive == null ? ledger.view().recorded(key) : ledger.view().bindings(directive);
    }

    /// See [InstanceStates#acquire].
    public synchronized StateBinding acquire(String key) throws IOException {
        Directive directive = directed(key);
        return directive.concernsAll()
                ? new StateBinding(key, 0, self, List.of(), "", Start.NEW)
                : acquire(directive).exported();
    }

    private void requireSynced() throws StateUnavailableException {
        if (network == null || !network.settled()) {
            throw new StateUnavailableException("this node has not yet synced the location of the data");
        }
    }

    private Directive directed(String key) throws StateUnavailableException {
        requireSynced();
        Directive directive = directives.get(key);
        if (directive == null) {
            throw new StateUnavailableException(key + " is not directed");
        }
        return directive;
    }

    private Binding acquire(Directive directive) throws IOException {
        Pin pin = ledger.view().pin(directive).orElseGet(() -> unrecorded(directive));
        Optional<Binding> own = pin.ownedBy(self);
        if (own.isPresent()) {
            return own.get();
        }
        if (pin.unbound() == 0 || (isReplicated(directive) && !pin.bindings().isEmpty())) {
            throw elsewhere(pin.bindings());
        }
        Optional<String> objection = objection(directive, pin);
        if (objection.isPresent()) {
            throw new StateUnavailableException(objection.get());
        }
        return claim(directive, pin);
    }

    /// Also of an instance whose previous revision still runs with data that the present one does not declare.
    private Pin unrecorded(Directive directive) {
        List<Binding> bindings = ledger.view().bindings(directive);
        return new Pin(bindings, Math.max(0, directive.count() - bindings.size()), false, Map.of());
    }

    private StateUnavailableException elsewhere(List<Binding> bindings) {
        return new StateUnavailableException(
                bindings.isEmpty()
                        ? "no replica of it belongs to this node"
                        : "its current data is on "
                                + bindings.stream()
                                        .map(one -> network.name().apply(one.owner()))
                                        .collect(Collectors.joining(", ")));
    }

    private Binding owned(String key) throws StateUnavailableException {
        if (network == null) {
            directed(key);
        }
        List<Binding> all = bindings(key);
        return all.stream().filter(one -> one.owner().equals(self)).findFirst().orElseThrow(() -> elsewhere(all));
    }

    /// See [InstanceStates#commit].
    public synchronized void commit(String key) throws IOException {
        if (!directed(key).concernsAll()) {
            Binding binding = owned(key);
            if (binding.start() != Start.EXISTING) {
                write(binding.starting(Start.EXISTING));
            }
        }
    }

    /// See [InstanceStates#standbys].
    public synchronized void standbys(String key, List<String> peers) throws IOException {
        Binding binding = owned(key);
        if (!binding.standbys().equals(peers)) {
            write(binding.withStandbys(peers));
        }
    }

    /// See [InstanceStates#takeOver].
    public synchronized void takeOver(String key, long token) throws IOException {
        Directive directive = directed(key);
        List<Binding> all = bindings(key);
        Binding binding = all.isEmpty()
                ? claim(directive, ledger.view().pin(directive).orElseGet(() -> unrecorded(directive)))
                : all.stream().filter(one -> one.involves(self)).findFirst().orElseThrow(() -> elsewhere(all));
        if (!binding.owner().equals(self)) {
            write(binding.starting(Start.EXISTING).ownedBy(self, Math.max(token, binding.term() + 1)));
        } else if (token > binding.term()) {
            write(binding.inTerm(token));
        }
    }

    /// See [InstanceStates#move].
    public synchronized void move(String key, String target) throws IOException {
        Binding binding = owned(key);
        if (!target.isEmpty()) {
            LiveMember member = network.living().get(target);
            if (member == null || !Placement.mayRun(directed(key), member)) {
                throw new StateUnavailableException("%s is unreachable, in maintenance, or not selected by %s"
                        .formatted(network.name().apply(target), key));
            }
            if (bindings(key).stream().anyMatch(one -> one.owner().equals(target))) {
                throw new StateUnavailableException("%s already has a replica of %s"
                        .formatted(member.member().name(), key));
            }
        }
        if (!binding.target().equals(target)) {
            write(binding.movingTo(target, false));
        }
    }

    /// See [InstanceStates#handOver].
    public synchronized void handOver(String key) throws IOException {
        Binding binding = owned(key);
        if (!binding.isMoving()) {
            throw new StateUnavailableException(key + " is not moving to another node");
        }
        write(binding.ownedBy(binding.target(), binding.term()));
    }

    /// See [InstanceStates#discard].
    public synchronized void discard(String key) throws IOException {
        write(owned(key).withStandbys(List.of()).starting(Start.NEW));
    }
}
