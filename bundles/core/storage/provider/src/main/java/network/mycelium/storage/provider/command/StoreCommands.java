package network.mycelium.storage.provider.command;

import static network.mycelium.node.command.ValueType.SIZE;

import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.storage.StoreAdmin;
import network.mycelium.storage.StoreAdmin.Store;
import network.mycelium.storage.provider.stores.StoreMaintenance;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `storage:` the logs and blocks that bundles keep on this node.
@Component
public final class StoreCommands implements CommandGroup {
    private static final String BUNDLE = "The bundle that owns the store, as `storage list` shows it";
    private static final String EXAMPLE = "network.mycelium.ipfs blocks";

    private final StoreAdmin admin;
    private final StoreRemoval removal;

    @Activate
    public StoreCommands(@Reference StoreAdmin admin, @Reference StoreMaintenance maintenance) {
        this.removal = new StoreRemoval(admin, maintenance, InstantSource.system());
        this.admin = admin;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "storage",
                Command.named("list", "List the stores of all bundles with their sizes and quotas")
                        .access(Access.READ_ONLY)
                        .answers("[bundle, store, kind, bytes:integer, quota:integer, open:flag, entries:integer?, "
                                + "problems:texts]")
                        .runs(a -> list()),
                ofStore("quota", "Set the quota of a store")
                        .argument("SIZE", SIZE.or("default"), "The quota, or default for the one that the bundle sets")
                        .example(EXAMPLE + " 10G")
                        .runs(this::quota),
                ofStore("scrub", "Read a whole store and verify its checksums")
                        .example(EXAMPLE)
                        .runs(a -> scrub(a.text("BUNDLE"), a.text("STORE"))),
                ofStore("compact", "Free the disk space of a store's deleted entries")
                        .example(EXAMPLE)
                        .runs(a -> compact(a.text("BUNDLE"), a.text("STORE"))),
                Command.named("remove", "Remove one closed store, or all stores of a bundle")
                        .details("The files are kept for `storage restore` until --purge deletes them.")
                        .argument("BUNDLE", BUNDLE)
                        .argument("[STORE]", "The store. Default: all stores of the bundle")
                        .option("--purge", "Delete the files permanently")
                        .option("--yes", "Do not ask before --purge")
                        .example("network.mycelium.ipfs")
                        .runs((a, out) -> removal.remove(a, out)),
                Command.named("restore", "Restore removed stores")
                        .argument("BUNDLE", "The name removed.TIME.BUNDLE that `storage list` shows")
                        .argument("[STORE]", "The store. Default: all stores with that name")
                        .example("removed.20260131-120000000.network.mycelium.ipfs")
                        .runs(a -> removal.restore(a)));
    }

    private static CommandBuilder ofStore(String name, String summary) {
        return Command.named(name, summary).argument("BUNDLE", BUNDLE).argument("STORE", "The name of the store");
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return switch (kind) {
            case "BUNDLE" -> admin.stores().stream().map(Store::bundle).toList();
            case "STORE" ->
                admin.stores().stream()
                        .filter(store -> before.contains(store.bundle()))
                        .map(Store::name)
                        .toList();
            default -> List.of();
        };
    }

    private Object list() {
        Table table = Table.of("bundle", "store", "kind", "bytes", "quota", "open", "entries", "problems");
        for (Store s : admin.stores()) {
            table.row(
                    s.bundle(),
                    s.name(),
                    s.kind(),
                    s.bytes(),
                    s.quota(),
                    s.open(),
                    Optional.of(s.entries()).filter(known -> known >= 0),
                    s.problems());
        }
        return table;
    }

    private Object quota(Arguments a) {
        long bytes = a.is("SIZE", "default") ? 0 : a.size("SIZE");
        admin.quota(a.word(0), a.word(1), bytes);
        return new Shown(
                bytes == 0
                        ? "%s of %s has its bundle's own quota from its next opening on."
                                .formatted(a.word(1), a.word(0))
                        : "The quota of %s of %s is %d bytes.".formatted(a.word(1), a.word(0), bytes),
                Map.of("quota", bytes));
    }

    private Object scrub(String bundle, String store) {
        List<String> damaged =
                admin.scrub(bundle, store, () -> !Thread.currentThread().isInterrupted());
        if (!damaged.isEmpty()) {
            throw new IllegalStateException(
                    "%s of %s is damaged:\n%s".formatted(store, bundle, String.join("\n", damaged)));
        }
        return "No damage was found in %s.".formatted(store);
    }

    private Object compact(String bundle, String store) {
        long given = admin.compact(bundle, store);
        return new Shown("%d bytes were freed.".formatted(given), Map.of("bytes", given));
    }
}
