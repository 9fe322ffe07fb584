package network.mycelium.component.director.command;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import network.mycelium.component.Director;
import network.mycelium.libp2p.Host;
import network.mycelium.node.status.StatusLine;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Until when this node is left alone, in its status. Only a member of a network has somebody to take over.
@Component
public final class MaintenanceLine implements StatusLine {
    private final Director director;
    private final Host host;

    @Activate
    public MaintenanceLine(@Reference Director director, @Reference Host host) {
        this.director = director;
        this.host = host;
    }

    @Override
    public String name() {
        return "maintenance";
    }

    @Override
    public Object value() {
        return until(director, host).map(end -> end.truncatedTo(ChronoUnit.SECONDS));
    }

    static Optional<Instant> until(Director director, Host self) {
        return director.nodes().stream()
                .filter(node -> node.peer().equals(self.id().toString()))
                .flatMap(node -> node.maintenance().stream())
                .findFirst();
    }
}
