package network.mycelium.component.director.state;

import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import network.mycelium.component.Directive.State.Home;
import network.mycelium.component.state.StateBinding;
import network.mycelium.component.state.StateBinding.Start;

/// A version of the record that says which node owns one replica's data. Of two versions the greater one is in effect.
///
/// @param generation grows with each choice of an operator
/// @param term grows with each failover, by its fencing token
/// @param epoch grows with each change by the owner
/// @param replicated whether the other places of the instance are standbys
/// @param draining whether the director started the move, and therefore may cancel it
public record Binding(
        String key,
        int replica,
        long generation,
        long term,
        long epoch,
        String owner,
        List<String> standbys,
        String target,
        Start start,
        boolean replicated,
        boolean draining) {
    static final Comparator<Binding> RANK = Comparator.comparingLong(Binding::generation)
            .thenComparingLong(Binding::term)
            .thenComparingLong(Binding::epoch)
            .thenComparing(Binding::owner);

    public Binding {
        standbys = List.copyOf(standbys);
    }

    static Binding of(String key, Home home) {
        return new Binding(
                key, home.replica(), home.generation(), 0, 0, home.peer(), List.of(), "", home.start(), false, false);
    }

    static Binding later(Binding one, Binding other) {
        return RANK.compare(one, other) >= 0 ? one : other;
    }

    public boolean isMoving() {
        return !target.isEmpty();
    }

    boolean involves(String peer) {
        return owner.equals(peer) || target.equals(peer) || standbys.contains(peer);
    }

    Binding starting(Start next) {
        return new Binding(
                key, replica, generation, term, epoch + 1, owner, standbys, target, next, replicated, draining);
    }

    Binding withStandbys(List<String> peers) {
        return new Binding(
                key, replica, generation, term, epoch + 1, owner, peers, target, start, replicated, draining);
    }

    Binding movingTo(String peer, boolean byDrain) {
        return new Binding(
                key, replica, generation, term, epoch + 1, owner, standbys, peer, start, replicated, byDrain);
    }

    Binding ownedBy(String peer, long inTerm) {
        return new Binding(key, replica, generation, inTerm, epoch + 1, peer, List.of(), "", start, replicated, false);
    }

    Binding inTerm(long next) {
        return new Binding(
                key, replica, generation, next, epoch + 1, owner, standbys, target, start, replicated, draining);
    }

    /// The same version, with the peer ids that its nodes have now.
    Binding renamed(UnaryOperator<String> newest) {
        return new Binding(
                key,
                replica,
                generation,
                term,
                epoch,
                newest.apply(owner),
                standbys.stream().map(newest).toList(),
                isMoving() ? newest.apply(target) : "",
                start,
                replicated,
                draining);
    }

    StateBinding exported() {
        return new StateBinding(key, replica, owner, standbys, target, start);
    }
}
