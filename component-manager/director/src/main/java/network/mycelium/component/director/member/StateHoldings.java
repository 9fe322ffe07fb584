package network.mycelium.component.director.member;

import java.util.List;
import java.util.Locale;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.InstanceStates.Located;
import network.mycelium.component.state.InstanceStates.Role;
import network.mycelium.component.state.StateCopy;
import network.mycelium.identity.MemberHoldings;
import network.mycelium.libp2p.PeerId;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Lists a member's volumes and disks for `network revoke` and `network leave`.
@Component
public final class StateHoldings implements MemberHoldings {
    private final InstanceStates states;

    @Activate
    public StateHoldings(@Reference InstanceStates states) {
        this.states = states;
    }

    @Override
    public List<String> heldBy(PeerId member) {
        List<Located> all = states.copies();
        return all.stream()
                .filter(one -> one.peer().equals(member.toString()))
                .map(one -> "%s %s of %s (%s%s)%s"
                        .formatted(
                                one.copy().kind(),
                                one.copy().name(),
                                one.copy().key(),
                                one.role().name().toLowerCase(Locale.ROOT),
                                size(one.copy()),
                                loss(one, all)))
                .toList();
    }

    /// Nobody measures a host path.
    private static String size(StateCopy copy) {
        return copy.name().startsWith("/") ? "" : ", %d MiB".formatted(Math.ceilDiv(copy.bytes(), 1 << 20));
    }

    private static boolean isLastInSync(Located held, List<Located> all) {
        return all.stream()
                .filter(one -> one.copy().use() == StateCopy.Use.IN_SYNC
                        && one.copy().name().equals(held.copy().name()))
                .toList()
                .equals(List.of(held));
    }

    /// What the network loses with a copy; empty if nothing.
    private static String loss(Located held, List<Located> all) {
        boolean hasStandby = all.stream()
                .anyMatch(one -> one.role() == Role.STANDBY
                        && one.copy().key().equals(held.copy().key()));
        return switch (held.role()) {
            case CURRENT ->
                hasStandby
                        ? ""
                        : ": the only current copy, so its replica waits until you choose another copy or an empty one";
            case CACHE -> ": writes since its last save are lost, and its saves stay pinned (`ipfs replicas --of`)";
            case STANDBY ->
                isLastInSync(held, all) ? ": the only in-sync copy, so its replica waits for `volume force`" : "";
            case STALE, RETAINED -> "";
        };
    }
}
