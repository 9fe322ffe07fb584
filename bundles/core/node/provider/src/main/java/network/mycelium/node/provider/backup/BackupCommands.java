package network.mycelium.node.provider.backup;

import static network.mycelium.node.command.ValueType.PATH;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import network.mycelium.backup.BackupWriter;
import network.mycelium.backup.Manifest;
import network.mycelium.files.AtomicFiles;
import network.mycelium.node.backup.Backup;
import network.mycelium.node.backup.BackupSource;
import network.mycelium.node.backup.HomeBackup;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.status.NodeStatus;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.ComponentServiceObjects;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `node:backup` the home of this node in one file, while the node runs. `mycelium restore` reads it.
@Component(service = {CommandGroup.class, HomeBackup.class})
public final class BackupCommands implements CommandGroup, HomeBackup {
    /// Lines of the status by which people know a node.
    private static final List<String> ABOUT = List.of("network", "peer");

    private static final int LONGEST = 200;

    private final Path home;
    private final String core;
    private final NodeStatus status;

    // Each is made when there is a backup to make, not at boot.
    @Reference(
            service = BackupSource.class,
            cardinality = ReferenceCardinality.MULTIPLE,
            policy = ReferencePolicy.DYNAMIC)
    volatile Collection<ComponentServiceObjects<BackupSource>> sources = List.of();

    @Activate
    public BackupCommands(BundleContext context, @Reference NodeStatus status) {
        this.home = Path.of(context.getProperty("mycelium.home")).toAbsolutePath();
        this.core = String.valueOf(context.getProperty("mycelium.core.version"));
        this.status = status;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "node",
                Command.named("backup", "Write a backup of this node to a file")
                        .details(
                                "The backup includes the node's key. It is encrypted with a passphrase, which the command asks"
                                        + " for unless an option supplies it. `mycelium restore` reads the backup.")
                        .argument("FILE", PATH, "The file to write or replace, outside the node home")
                        .option(
                                "--passphrase-file FILE",
                                PATH,
                                "Read the passphrase from the first line of this file, or of the standard input for -")
                        .option("--plain", "Do not encrypt the backup")
                        .option("--all", "Include the caches")
                        .answers("{file, bytes:integer, files:integer, made:time, locked:flag}")
                        .example("node.backup --passphrase-file secret.txt")
                        .runs(this::backup));
    }

    private Object backup(Arguments a) throws IOException {
        Path file = a.file("FILE").normalize();
        if (file.startsWith(home)) {
            throw new UsageException(
                    "%s is in the node home, and would be lost with it. Name a file elsewhere.".formatted(file));
        }
        if (!Files.isDirectory(file.getParent()) || Files.isDirectory(file)) {
            throw new UsageException(
                    "%s is a directory, or its directory does not exist. Name a file.".formatted(file));
        }
        Optional<char[]> passphrase = passphrase(a);
        var written = new Object() {
            Manifest manifest;
        };
        AtomicFiles.writePrivate(file, to -> written.manifest = write(to, passphrase, a.has("--all"), _ -> true));
        return told(file, written.manifest, passphrase.isPresent());
    }

    private static Optional<char[]> passphrase(Arguments a) throws IOException {
        if (a.has("--plain")) {
            return Optional.empty();
        }
        String text =
                a.has("--passphrase-file") ? a.firstLineOf(a.option("--passphrase-file", "")) : TypedPassphrase.read(a);
        if (text.isEmpty()) {
            throw new UsageException(
                    "The passphrase is empty. Supply one with --passphrase-file, or add --plain for an unencrypted backup.");
        }
        return Optional.of(text.toCharArray());
    }

    @Override
    public void write(OutputStream out, char[] passphrase) throws IOException {
        write(out, Optional.of(passphrase), false, _ -> true);
    }

    @Override
    public void writeCaches(OutputStream out, List<String> without) throws IOException {
        write(
                out,
                Optional.empty(),
                true,
                path -> HomeFiles.isCached(home, path) && without.stream().noneMatch(Path.of(path)::startsWith));
    }

    private Manifest write(OutputStream to, Optional<char[]> passphrase, boolean full, Predicate<String> wanted)
            throws IOException {
        Instant made = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        var buffered = new BufferedOutputStream(to, 1 << 16);
        var writer = new BackupWriter(buffered, passphrase);
        Backup backup = new Backup() {
            @Override
            public boolean isFull() {
                return full;
            }

            @Override
            public void add(String path, Content content) throws IOException {
                if (wanted.test(path)) {
                    writer.add(path, content::writeTo);
                }
            }
        };
        List<String> theirs = new ArrayList<>();
        for (ComponentServiceObjects<BackupSource> objects : sources) {
            BackupSource source = objects.getService();
            if (source == null) {
                throw new IOException("A bundle that contributes to the backup has stopped. Try again.");
            }
            try {
                theirs.addAll(source.paths());
                source.addTo(backup);
            } finally {
                objects.ungetService(source);
            }
        }
        new HomeFiles(home, theirs, backup).add();
        Manifest manifest = writer.finish(made, about());
        buffered.flush();
        return manifest;
    }

    private Map<String, String> about() {
        Map<String, String> about = new HashMap<>(Map.of("core", core));
        Map<String, Object> lines = status.lines();
        for (String name : ABOUT) {
            Object value = lines.get(name) instanceof Optional<?> maybe ? maybe.orElse(null) : lines.get(name);
            String text = value == null
                    ? ""
                    : value.toString().replaceAll("\\p{Cntrl}", " ").strip();
            if (!text.isEmpty()) {
                about.put(name, text.substring(0, Math.min(LONGEST, text.length())));
            }
        }
        return about;
    }

    private static Shown told(Path file, Manifest manifest, boolean isLocked) throws IOException {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("file", file.toString());
        data.put("bytes", Files.size(file));
        data.put("files", manifest.files().size());
        data.put("made", manifest.made().toString());
        data.put("locked", isLocked);
        return new Shown(
                "%s has %d files of this node, in %d bytes. The node's key is in it%s\n%s"
                        .formatted(
                                file,
                                manifest.files().size(),
                                Files.size(file),
                                isLocked
                                        ? ", locked by the passphrase: keep that elsewhere."
                                        : ": anyone who has this file can act as this node.",
                                "It has no volumes, VM disks or IPFS content: `backup schedule` covers those."),
                data);
    }
}
