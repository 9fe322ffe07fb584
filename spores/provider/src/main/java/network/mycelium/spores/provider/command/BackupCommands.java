package network.mycelium.spores.provider.command;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.provider.backup.Backup;
import network.mycelium.spores.provider.backup.Restoration;
import network.mycelium.spores.provider.backup.SavedKeys;
import network.mycelium.spores.provider.client.GroupAdmin;
import network.mycelium.spores.provider.history.History;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `spore:` files about the primary spore.
@Component
public final class BackupCommands implements CommandGroup {
    private static final int MOST_CLIENTS = 100;
    private static final int MOST_NAMED = 20;
    /// For each call of a history: of one that was given up early, a checker learns nothing.
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final SavedKeys saved;

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Coordination coordination;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile GroupAdmin admin;

    /// @param identity these commands are there as long as it is
    @Activate
    public BackupCommands(@Reference NetworkIdentity identity, BundleContext context) {
        this(SavedKeys.of(context));
    }

    BackupCommands(SavedKeys saved) {
        this.saved = saved;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "spore",
                        List.of(
                                Command.of("backup", "FILE", "Write all keys that last to a file", 1, 1),
                                Command.of("restore", "FILE [--merge] [--yes]", "Make the keys those of a backup", 1, 1)
                                        .flags("--merge", "--yes"),
                                Command.of(
                                                "history",
                                                "FILE [--clients N] [--keys N] [--seconds N]",
                                                "Read and write at random, and record it for a checker",
                                                1,
                                                1)
                                        .valued("--clients", "--keys", "--seconds")))
                .usesKey("restore", "history")
                .localOnly("backup");
    }

    @Override
    public Object run(String command, Arguments a, PrintStream out) throws Exception {
        Coordination keys = NetworkIdentity.needed(coordination);
        Path file = a.path(0);
        return switch (command) {
            case "backup" -> backup(keys, file);
            case "restore" -> restore(keys, file, a, out);
            case "history" -> history(keys, file, a);
            default -> throw new IllegalArgumentException("There is no command " + command);
        };
    }

    private static Object backup(Coordination keys, Path file)
            throws CoordinationException, InterruptedException, IOException {
        Backup backup = Backup.take(keys);
        backup.write(file);
        return "%d keys of the revision %d are in %s.".formatted(backup.ordinaryKeys(), backup.revision(), file);
    }

    private Object restore(Coordination keys, Path file, Arguments a, PrintStream out)
            throws CoordinationException, InterruptedException, IOException, CommandException {
        Backup backup = Backup.read(file);
        var plan = new Restoration(Backup.take(keys), backup, a.has("--merge"));
        if (loses(plan)) {
            Confirmation.require(
                    String.join(
                            "\n",
                            listed("add", plan.added()),
                            listed("overwrite", plan.overwritten()),
                            listed("delete", plan.deleted())),
                    a,
                    out);
        }
        // Keys may have changed while the question was open.
        Backup before = Backup.take(keys);
        plan = new Restoration(before, backup, a.has("--merge"));
        String kept =
                loses(plan) ? "%nThe keys from before are saved in %s.".formatted(saved.beforeRestore(before)) : "";
        plan.run(keys, NetworkIdentity.needed(admin));
        return "Restored revision %d: %d added, %d overwritten, %d deleted.%s"
                .formatted(
                        backup.revision(),
                        plan.added().size(),
                        plan.overwritten().size(),
                        plan.deleted().size(),
                        kept);
    }

    private static boolean loses(Restoration plan) {
        return !plan.overwritten().isEmpty() || !plan.deleted().isEmpty();
    }

    private static String listed(String action, List<String> keys) {
        int named = Math.min(keys.size(), MOST_NAMED);
        return "Keys to %s: %s%s"
                .formatted(
                        action,
                        keys.isEmpty() ? "none" : String.join(", ", keys.subList(0, named)),
                        keys.size() > named ? ", and %d more".formatted(keys.size() - named) : "");
    }

    private static Object history(Coordination keys, Path file, Arguments a)
            throws CoordinationException, InterruptedException, IOException {
        int clients = Math.clamp(a.number("--clients", 5), 1, MOST_CLIENTS);
        try (BufferedWriter lines = Files.newBufferedWriter(file)) {
            History.run(
                    keys.within(PATIENCE),
                    clients,
                    Math.clamp(a.number("--keys", 3), 1, MOST_CLIENTS),
                    Duration.ofSeconds(a.number("--seconds", 10)),
                    line -> {
                        try {
                            lines.write(line + "\n");
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    });
        }
        return "What %d clients asked and were told is in %s.".formatted(clients, file);
    }
}
