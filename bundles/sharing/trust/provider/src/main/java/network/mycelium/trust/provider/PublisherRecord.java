package network.mycelium.trust.provider;

import java.util.Optional;
import network.mycelium.component.ComponentEvent;
import network.mycelium.component.ComponentListener;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.RepositoryIndex;
import network.mycelium.trust.Aspect;
import network.mycelium.trust.Outcome;
import network.mycelium.trust.Trust;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Judges publishers by what became of their components here: one that loaded does what it says, one that was taken
/// back or put in quarantine does not.
@Component
public final class PublisherRecord implements ComponentListener {
    private final Trust trust;
    private final RepositoryIndex index;

    @Activate
    public PublisherRecord(@Reference Trust trust, @Reference RepositoryIndex index) {
        this.trust = trust;
        this.index = index;
    }

    @Override
    public void changed(ComponentEvent event) {
        Optional<Outcome> outcome = switch (event.type()) {
            case LOADED, UPDATED -> Optional.of(Outcome.CORRECT);
            case QUARANTINED -> Optional.of(Outcome.WRONG);
            default -> Optional.empty();
        };
        outcome.ifPresent(how -> publisher(event.component(), event.version())
                .ifPresent(publisher -> trust.report(
                        Publishers.subject(publisher),
                        Aspect.ACCURACY,
                        how,
                        "%s %s %s"
                                .formatted(
                                        event.component(),
                                        event.version(),
                                        how == Outcome.CORRECT ? "loaded and became ready" : "failed too often"))));
    }

    private Optional<String> publisher(String component, String version) {
        return index.search(component).stream()
                .filter(ref -> ref.version().equals(version)
                        && index.componentOf(ref).filter(component::equals).isPresent())
                .findFirst()
                .flatMap(BundleRef::publisher);
    }
}
