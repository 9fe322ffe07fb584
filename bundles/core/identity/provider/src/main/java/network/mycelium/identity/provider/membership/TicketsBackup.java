package network.mycelium.identity.provider.membership;

import java.util.List;
import network.mycelium.node.backup.Backup;
import network.mycelium.node.backup.BackupSource;
import org.osgi.service.component.annotations.Component;

/// Keeps the tickets that this node gave out from coming back: one that was used up since would let in another node.
@Component
public final class TicketsBackup implements BackupSource {
    @Override
    public List<String> paths() {
        return List.of("state/network/tickets");
    }

    @Override
    public void addTo(Backup backup) {
        // None of them.
    }
}
