package network.mycelium.federation.provider.agreement;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.federation.core.Agreement;
import network.mycelium.federation.core.Isolation;
import network.mycelium.federation.core.Names;

/// This network's federation statements at one moment.
///
/// @param approved by the partners' IDs
/// @param proposed halves that lack signatures
/// @param problems statements that this node cannot read
public record Agreements(
        Isolation isolation, Map<String, OwnAgreement> approved, List<Agreement> proposed, List<String> problems) {
    public static final Agreements NONE = new Agreements(Isolation.DEFAULT, Map.of(), List.of(), List.of());

    /// In the order of their names.
    public List<OwnAgreement> all() {
        return approved.values().stream()
                .sorted(Comparator.comparing(OwnAgreement::name).thenComparing(OwnAgreement::partner))
                .toList();
    }

    /// A revoked agreement leaves its name to a later one.
    ///
    /// @param network a name or an ID
    public Optional<OwnAgreement> find(String network) {
        return Optional.ofNullable(approved.get(network))
                .or(() -> approved.values().stream()
                        .filter(own -> own.name().equals(network))
                        .min(Comparator.comparing(
                                        (OwnAgreement own) -> own.agreement().revoked())
                                .thenComparing(OwnAgreement::partner)));
    }

    /// @throws IllegalArgumentException if there is no such agreement
    public OwnAgreement named(String network) {
        return find(network)
                .orElseThrow(() -> new IllegalArgumentException(
                        proposed.stream().anyMatch(half -> half.name().equals(network))
                                ? "The agreement with %s awaits approval; `network proposals` lists it."
                                        .formatted(network)
                                : "There is no agreement with \"%s\"; `federation list` lists them."
                                        .formatted(Names.printable(network))));
    }

    /// The approved and the proposed halves.
    List<Agreement> halves() {
        List<Agreement> all = new ArrayList<>(proposed);
        approved.values().forEach(own -> all.add(own.agreement()));
        return all;
    }
}
