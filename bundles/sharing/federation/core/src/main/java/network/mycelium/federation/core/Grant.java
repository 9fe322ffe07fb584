package network.mycelium.federation.core;

import java.util.List;
import java.util.stream.Stream;
import network.mycelium.libp2p.multiformats.Cid;

/// What two matching halves of an agreement allow. The lower of their levels applies.
///
/// @param own this network's half
/// @param partner the other network's half
public record Grant(Agreement own, Agreement partner) {
    /// This network's name for the partner.
    public String name() {
        return own.name();
    }

    /// The partner's network ID.
    public String network() {
        return own.partner();
    }

    public Level level() {
        return own.own().level().min(partner.own().level());
    }

    public boolean allows(Operation operation) {
        return level().includes(operation.level());
    }

    /// Whether the partner may see this network's service `NAME.NAMESPACE`.
    public boolean exportsService(String service) {
        return effective(own).stream().anyMatch(export -> export.covers(service));
    }

    /// Whether this network may see the partner's service `NAME.NAMESPACE`.
    public boolean importsService(String service) {
        return effective(partner).stream().anyMatch(export -> export.covers(service));
    }

    /// The roots of the content that the partner may fetch; empty below [Level#DATA_SHARING].
    public List<Cid> exportedContent() {
        return content(own);
    }

    /// The roots of the content that this network may fetch; empty below [Level#DATA_SHARING].
    public List<Cid> importedContent() {
        return content(partner);
    }

    /// The partner's exports that the level allows.
    public List<Export> imports() {
        return effective(partner);
    }

    /// The exports of both networks that require a higher level.
    public List<Export> withheld() {
        return Stream.of(own, partner)
                .flatMap(half -> half.own().exports().stream())
                .filter(export -> !level().includes(export.kind().level()))
                .toList();
    }

    private List<Cid> content(Agreement half) {
        return effective(half).stream()
                .filter(export -> export.kind() == Export.Kind.CID)
                .map(export -> Cid.parse(export.name()))
                .toList();
    }

    private List<Export> effective(Agreement half) {
        return half.own().exports().stream()
                .filter(export -> level().includes(export.kind().level()))
                .toList();
    }
}
