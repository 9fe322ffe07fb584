package network.mycelium.component.director.member;

import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.component.Directive;
import network.mycelium.node.resources.Grants;

/// Selects members by [Grants#LABEL]. Each member reports the grants that it provides as `ID@HOLDER`.
public final class GrantSelector {
    /// The most grants in one report.
    static final int MAX_REPORTED = 32;

    static final int MAX_LENGTH = 128;

    private GrantSelector() {}

    /// The ID of the grant in which a directive runs.
    public static Optional<String> grant(Directive directive) {
        return Optional.ofNullable(directive.selector().labels().get(Grants.LABEL));
    }

    /// Whether the directive names no grant, or the member provides it to one of the signers. A directive that is not
    /// signed yet accepts any holder.
    public static boolean selects(Directive directive, Offer offer) {
        String id = directive.selector().labels().get(Grants.LABEL);
        if (id == null) {
            return true;
        }
        boolean isDraft = directive.signers().isEmpty() && directive.issued().equals(Instant.EPOCH);
        return isDraft
                ? offer.grants().stream().anyMatch(grant -> grant.startsWith(entry(id, "")))
                : directive.signers().stream().anyMatch(signer -> offer.grants().contains(entry(id, signer)));
    }

    /// What a node reports of its grants: first those that directives name, then the newest.
    public static Set<String> reported(List<Grants.Provided> provided, Collection<Directive> directives) {
        Set<String> named = directives.stream()
                .flatMap(one ->
                        grant(one).stream().flatMap(id -> one.signers().stream().map(by -> entry(id, by))))
                .collect(Collectors.toSet());
        return provided.reversed().stream()
                .map(grant -> entry(grant.id(), grant.holder()))
                .filter(entry -> entry.length() <= MAX_LENGTH)
                .sorted(Comparator.comparing(entry -> !named.contains(entry)))
                .limit(MAX_REPORTED)
                .collect(Collectors.toSet());
    }

    private static String entry(String id, String holder) {
        return id + "@" + holder;
    }
}
