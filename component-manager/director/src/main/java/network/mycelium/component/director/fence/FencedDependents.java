package network.mycelium.component.director.fence;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import network.mycelium.component.Dependents;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.director.fence.Choice.Standing;
import network.mycelium.component.fence.FencingAuthority;
import network.mycelium.identity.Charters;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Host;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// What runs under a fencing lease depends on the component that grants the leases, also where that is not loaded.
@Component
public final class FencedDependents implements Dependents {
    private static final Map<String, String> COMPONENTS =
            Map.of(FencingAuthority.PRIMARY, "spores", FencingAuthority.QUORUM, "bft");

    private final Director director;
    private final Charters charters;
    private final NetworkIdentity identity;
    private final Host host;

    @Activate
    public FencedDependents(
            @Reference Director director,
            @Reference Charters charters,
            @Reference NetworkIdentity identity,
            @Reference Host host) {
        this.director = director;
        this.charters = charters;
        this.identity = identity;
        this.host = host;
    }

    @Override
    public Map<String, String> of(String component) {
        Charters.Charter charter = charters.present();
        if (!component.equals(COMPONENTS.get(Choice.named(charter)))
                || Standing.of(identity.member(host.id()), Optional.of(charter), identity.members())
                        == Standing.ALONE) {
            return Map.of();
        }
        return director.directives().stream()
                .filter(one -> one.once() == Directive.Once.FENCED && one.count() != 0)
                .collect(Collectors.toMap(Directive::key, _ -> "it stops when its fencing lease ends"));
    }
}
