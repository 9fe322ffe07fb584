package network.mycelium.backups;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.InstanceStates.Role;
import network.mycelium.identity.Member;
import network.mycelium.node.backup.BackupPart;
import network.mycelium.node.backup.BackupPart.Item;
import network.mycelium.node.backup.HomeBackup;
import network.mycelium.node.command.Access;

/// Collects what this node has to back up. What cannot be listed becomes an item that fails.
record NodeItems(HomeBackup home, Schedules schedules, InstanceStates states) {
    /// @return named `COMPONENT/NAME`
    List<Item> of(Member self, List<BackupPart> parts) {
        String label = Nodes.label(self);
        List<Item> items = new ArrayList<>();
        for (BackupPart part : parts) {
            try {
                part.items(label)
                        .forEach(one -> items.add(new Item(part.component() + "/" + one.name(), one.content())));
            } catch (IOException | RuntimeException e) {
                items.add(failing(part.component(), BackupRun.reason(e)));
            }
        }
        stored().filter(one -> one.peer().equals(self.peer().toString()))
                .map(one -> one.copy().key().split("/", 2)[0])
                .distinct()
                .filter(component ->
                        parts.stream().noneMatch(part -> part.component().equals(component)))
                .forEach(component -> items.add(
                        failing(component, "the component has data here, but is not running or cannot back it up")));
        if (self.access() == Access.FULL) {
            List<String> covered =
                    parts.stream().flatMap(part -> part.paths().stream()).toList();
            items.add(new Item(Catalog.CACHES + label, out -> home.writeCaches(out, covered)));
            // Last, so that it has the deployments and keys of all data before it.
            items.add(new Item(Catalog.HOME + label, out -> home.write(out, schedules.passphrase())));
        }
        return items;
    }

    /// The volumes and disks in use, on all nodes.
    Stream<InstanceStates.Located> stored() {
        return states.copies().stream().filter(one -> one.role() == Role.CURRENT || one.role() == Role.STANDBY);
    }

    private static Item failing(String name, String why) {
        return new Item(name, _ -> {
            throw new IOException(why);
        });
    }
}
