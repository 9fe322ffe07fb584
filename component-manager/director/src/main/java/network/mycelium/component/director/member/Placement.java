package network.mycelium.component.director.member;

import java.util.Collection;
import java.util.List;
import network.mycelium.component.Directive;
import network.mycelium.identity.Rendezvous;

/// Which members run a component.
public final class Placement {
    private Placement() {}

    /// @param living who counts as living
    /// @return peer ids
    public static List<String> among(Directive directive, Collection<LiveMember> living) {
        return of(
                directive,
                living.stream()
                        .filter(one -> mayRun(directive, one))
                        .map(LiveMember::peer)
                        .toList());
    }

    /// Whether a member may be among them.
    public static boolean mayRun(Directive directive, LiveMember one) {
        return one.isSelected(directive) && (directive.concernsAll() || !one.maintained());
    }

    /// @param members ids of the members that live and are selected
    /// @return those who run it, the preferred first where it is a number of them
    public static List<String> of(Directive directive, Collection<String> members) {
        if (directive.concernsAll()) {
            return List.copyOf(members);
        }
        List<String> ranked = Rendezvous.order(directive.component(), members);
        return ranked.subList(0, Math.min(directive.count(), ranked.size()));
    }

    /// The peer ids of the members that run a singleton. That need not be the member that would be chosen now.
    public static List<String> holders(String component, List<LiveMember> living) {
        return living.stream()
                .filter(one -> one.runs(component))
                .map(LiveMember::peer)
                .toList();
    }
}
