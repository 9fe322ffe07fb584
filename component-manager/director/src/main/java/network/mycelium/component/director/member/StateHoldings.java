package network.mycelium.component.director.member;

import java.util.List;
import java.util.Locale;
import network.mycelium.component.state.InstanceStates;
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
        return states.copies().stream()
                .filter(one -> one.peer().equals(member.toString()))
                .map(one -> "%s %s of %s (%s, %d MiB)"
                        .formatted(
                                one.copy().kind(),
                                one.copy().name(),
                                one.copy().key(),
                                one.role().name().toLowerCase(Locale.ROOT),
                                Math.ceilDiv(one.copy().bytes(), 1 << 20)))
                .toList();
    }
}
