package network.mycelium.spores.provider.access;

import java.util.HashSet;
import java.util.Set;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.Ordinals;
import network.mycelium.identity.Member;

/// What the signed deployments say about one member and one instance.
public enum Standing {
    /// The deployment's placement lets the member run the instance.
    SELECTED,
    EXCLUDED,
    /// No deployment has the instance.
    UNDEPLOYED;

    /// @param instance of the component `containers`, or one of its ordinals
    public static Standing of(Director director, Member member, String instance) {
        return director.directives().stream()
                .filter(directive -> Ordinals.covers(directive, "containers/" + instance))
                .findFirst()
                .map(directive -> selects(director, directive.selector(), member) ? SELECTED : EXCLUDED)
                .orElse(UNDEPLOYED);
    }

    /// A member reports its architecture, grants and resources itself, so they prove nothing and are not checked.
    private static boolean selects(Director director, Directive.Selector selector, Member member) {

        Set<String> roles = new HashSet<>(member.roles());
        if (!selector.roles().isEmpty()) {
            director.nodes().stream()
                    .filter(node -> node.peer().equals(member.peer().toString()))
                    .forEach(node -> roles.addAll(node.roles()));
        }
        return selector.nodes().selects(roles, member.labels());
    }
}
