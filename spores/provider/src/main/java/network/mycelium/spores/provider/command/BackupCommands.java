package network.mycelium.spores.provider.command;

import static java.time.temporal.ChronoUnit.SECONDS;
import static network.mycelium.node.command.ValueType.PATH;
import static network.mycelium.node.command.ValueType.duration;
import static network.mycelium.node.command.ValueType.integer;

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
import network.mycelium.node.command.Confirmation;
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

/// `spore:` commands that read or write files: backups and operation histories.
@Component
public final class BackupCommands implements CommandGroup {
    private static final int MOST_CLIENTS = 100;
    private static final int MOST_NAMED = 20;
    /// Long, because a checker learns nothing from a request that timed out.
    private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(1);

    private final SavedKeys saved;

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Coordination coordination;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile GroupAdmin admin;

    /// @param identity ties the lifetime of these commands to that service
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
                        Command.named("backup", "Write all persistent keys to a file")
                                .argument("FILE", PATH, "The backup file to write")
                                .example("keys.backup")
                                .runs(a -> backup(keys(), a.file("FILE"))),
                        Command.named("restore", "Replace the keys with those of a backup")
                                .details("Keys that would be lost are listed first, and saved on this node.")
                                .argument("FILE", PATH, "A file from `spore backup`")
                                .option("--merge", "Keep the keys that are not in the backup")
                                .option("--yes", Confirmation.YES_HELP)
                                .usesKey()
                                .example("keys.backup --merge")
                                .runs((a, out) -> restore(keys(), a.file("FILE"), a, out)),
                        Command.named(
                                        "history",
                                        "Run random reads and writes, and record them for a linearizability checker")
                                .argument("FILE", PATH, "The file to write, with one JSON object per line")
                                .option(
                                        "--clients N",
                                        integer(1, MOST_CLIENTS).orElse(5),
                                        "Number of concurrent clients, at most " + MOST_CLIENTS)
                                .option(
                                        "--keys N",
                                        integer(1, MOST_CLIENTS).orElse(3),
                                        "Number of keys under history/, at most " + MOST_CLIENTS)
                                .option(
                                        "--duration|--seconds DURATION",
                                        duration(SECONDS).orElse("10s"),
                                        "How long to run")
                                .usesKey()
                                .example("history.json --duration 1m")
                                .runs(a -> history(keys(), a.file("FILE"), a)))
                .topic("Backups and recovery");
    }

    private Coordination keys() {
        return NetworkIdentity.needed(coordination);
    }

    private static Object backup(Coordination keys, Path file)
            throws CoordinationException, InterruptedException, IOException {
        Backup backup = Backup.take(keys);
        backup.write(file);
        return "Wrote %d keys of revision %d to %s.".formatted(backup.ordinaryKeys(), backup.revision(), file);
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
        int clients = a.number("--clients");
        try (BufferedWriter lines = Files.newBufferedWriter(file)) {
            History.run(keys.within(REQUEST_TIMEOUT), clients, a.number("--keys"), a.duration("--duration"), line -> {
                try {
                    lines.write(line + "\n");
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }
        return "Wrote the history of %d clients to %s.".formatted(clients, file);
    }
}
