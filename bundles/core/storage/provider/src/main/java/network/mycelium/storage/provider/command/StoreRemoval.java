package network.mycelium.storage.provider.command;

import java.io.IOException;
import java.io.PrintStream;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.Confirmation;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Sizes;
import network.mycelium.node.command.UsageException;
import network.mycelium.storage.StoreAdmin;
import network.mycelium.storage.StoreAdmin.Store;
import network.mycelium.storage.provider.stores.StoreMaintenance;

/// `storage remove` and `storage restore`. A removed store is kept under the bundle name `removed.TIME.BUNDLE`, so the
/// plain command destroys nothing and need not ask. Only `--purge` deletes files.
record StoreRemoval(StoreAdmin admin, StoreMaintenance maintenance, InstantSource clock) {
    private static final Pattern REMOVED = Pattern.compile("removed\\.\\d{8}-\\d{9}\\.(.+)");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd-HHmmssSSS").withZone(ZoneOffset.UTC);

    Shown remove(Arguments a, PrintStream out) throws IOException, CommandException {
        String bundle = a.word(0);
        List<Store> stores = named(a);
        if (a.has("--purge")) {
            Confirmation.require("These stores will be deleted, and cannot be restored:\n" + listed(stores), a, out);
            stores.forEach(store -> admin.remove(bundle, store.name()));
            return new Shown("%d stores were deleted.".formatted(stores.size()), Map.of("removed", stores.size()));
        }
        if (REMOVED.matcher(bundle).matches()) {
            throw new UsageException("%s is removed already. Add --purge to delete its files.".formatted(bundle));
        }
        String kept = "removed.%s.%s".formatted(TIME.format(clock.instant()), bundle);
        maintenance.move(bundle, stores.stream().map(Store::name).toList(), kept);
        String text = String.join(
                "\n",
                "%d stores were removed.".formatted(stores.size()),
                listed(stores),
                "Their files are kept: `storage restore %s` brings them back.".formatted(kept),
                "`storage remove %s --purge` frees the disk space.".formatted(kept));
        return new Shown(text, Map.of("removed", stores.size(), "kept", kept));
    }

    Shown restore(Arguments a) {
        Matcher removed = REMOVED.matcher(a.word(0));
        if (!removed.matches()) {
            throw new UsageException("Invalid name \"%s\": expected removed.TIME.BUNDLE, as `storage list` shows it."
                    .formatted(a.word(0)));
        }
        List<Store> stores = named(a);
        maintenance.move(a.word(0), stores.stream().map(Store::name).toList(), removed.group(1));
        return new Shown(
                "%d stores of %s were restored.".formatted(stores.size(), removed.group(1)),
                Map.of("restored", stores.size()));
    }

    private List<Store> named(Arguments a) {
        String name = a.word(1, "");
        List<Store> stores = admin.stores().stream()
                .filter(store -> store.bundle().equals(a.word(0)))
                .filter(store -> a.words().size() == 1 || store.name().equals(name))
                .toList();
        if (stores.isEmpty()) {
            throw new IllegalArgumentException(
                    a.words().size() == 1
                            ? "No bundle %s keeps anything here; `storage list` shows those that do."
                                    .formatted(a.word(0))
                            : "There is no store %s of %s.".formatted(name, a.word(0)));
        }
        for (Store store : stores) {
            if (store.open()) {
                throw new IllegalStateException(
                        "The store %s is open by %s. Stop that bundle, or unload its component, first."
                                .formatted(store.name(), store.bundle()));
            }
        }
        return stores;
    }

    private static String listed(List<Store> stores) {
        return stores.stream()
                .map(store -> "  %s (%s, %s)".formatted(store.name(), store.kind(), Sizes.text(store.bytes())))
                .collect(Collectors.joining("\n"));
    }
}
