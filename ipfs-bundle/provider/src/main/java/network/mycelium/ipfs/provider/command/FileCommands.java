package network.mycelium.ipfs.provider.command;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import network.mycelium.ipfs.content.AddOptions;
import network.mycelium.ipfs.content.Adding;
import network.mycelium.ipfs.content.ContentPath;
import network.mycelium.ipfs.content.Item;
import network.mycelium.ipfs.content.Reading;
import network.mycelium.ipfs.content.Stat;
import network.mycelium.ipfs.content.Symlinks;
import network.mycelium.ipfs.core.unixfs.Chunking;
import network.mycelium.ipfs.core.unixfs.DirectoryBuilder;
import network.mycelium.ipfs.core.unixfs.Entry;
import network.mycelium.ipfs.core.unixfs.Metadata;
import network.mycelium.ipfs.core.unixfs.Profile;
import network.mycelium.ipfs.provider.IpfsNode;
import network.mycelium.ipfs.provider.Replicas;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import network.mycelium.tar.TarException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `ipfs:` files and folders.
@Component
public final class FileCommands implements CommandGroup {
    /// What `cat` gives as one answer, where it cannot be written bit by bit.
    private static final int MAX_TEXT = 1 << 20;

    /// For which other nodes are waited for.
    private static final Duration CONFIRMATION = Duration.ofMinutes(2);

    private final IpfsNode node;

    // Only in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Replicas replicas;

    @Activate
    public FileCommands(@Reference IpfsNode node) {
        this.node = node;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "ipfs",
                        List.of(
                                Command.of(
                                                "add",
                                                "FILE... [--tar] [--wrap] [--hidden] [--mode] [--times] [--only-hash] [--no-pin]"
                                                        + " [--name NAME] [--profile PROFILE] [--chunker CHUNKER]"
                                                        + " [--class CLASS] [--confirm]",
                                                "Add files and folders of this machine, and keep them",
                                                1,
                                                1_000)
                                        .with(
                                                List.of(
                                                        "--tar",
                                                        "--wrap",
                                                        "--hidden",
                                                        "--mode",
                                                        "--times",
                                                        "--only-hash",
                                                        "--no-pin",
                                                        "--confirm"),
                                                List.of("--name", "--profile", "--chunker", "--class")),
                                Command.of(
                                                "get",
                                                "PATH [FILE] [--tar] [--all-symlinks]",
                                                "Write a file or a folder to this machine",
                                                1,
                                                2)
                                        .flags("--tar", "--all-symlinks"),
                                Command.of("cat", "PATH", "Show a text", 1, 1),
                                Command.of("ls", "PATH", "What is in a folder", 1, 1)))
                .allow(Access.STANDARD, "cat", "ls")
                .localOnly("add", "get");
    }

    @Override
    public Object run(String command, Arguments a, PrintStream out) throws Exception {
        return switch (command) {
            case "add" -> add(a, out);
            case "get" -> get(a, new Progress(a, out));
            case "cat" -> cat(a, out);
            case "ls" -> ls(a);
            default -> throw new IllegalArgumentException("There is no command " + command);
        };
    }

    @Override
    public List<String> names(String kind, String command, List<String> before) {
        return switch (kind) {
            case "PROFILE", "--profile" -> List.of("unixfs-v1-2025", "unixfs-v0-2015");
            case "CHUNKER", "--chunker" -> List.of("size-1048576", "size-262144", "fastcdc-262144");
            case "CLASS", "--class" -> List.of("critical", "sensitive", "standard", "public");
            default -> List.of();
        };
    }

    static AddOptions options(Arguments a) {
        Profile profile = switch (a.option("--profile", "unixfs-v1-2025")) {
            case "unixfs-v1-2025" -> Profile.V1_2025;
            case "unixfs-v0-2015" -> Profile.V0_2015;
            default ->
                throw new UsageException("There is no profile %s; there are unixfs-v1-2025 and unixfs-v0-2015."
                        .formatted(a.option("--profile", "")));
        };
        AddOptions options = AddOptions.of(profile)
                .withHidden(a.has("--hidden"))
                .withMetadata(a.has("--mode"), a.has("--times"))
                .withOnlyHash(a.has("--only-hash"))
                .withPin(a.has("--no-pin") ? Optional.empty() : Optional.of(a.option("--name", "")));
        if (!a.has("--chunker")) {
            return options;
        }
        try {
            return options.withChunking(Chunking.parse(a.option("--chunker", "")));
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage(), e);
        }
    }

    private Object add(Arguments a, PrintStream out) throws IOException {
        var progress = new Progress(a, out);
        AddOptions options = options(a);
        Replicas network = replicas;
        boolean replicated = a.has("--class") || a.has("--confirm");
        if (replicated && (network == null || options.pin().isEmpty() || options.onlyHash())) {
            throw new UsageException("Other nodes keep only what is pinned here, and only in a network:"
                    + " leave out --class and --confirm, or --no-pin and --only-hash.");
        }
        List<Cid> roots = new ArrayList<>();
        Table table = Table.of("cid", "bytes", "file");
        try (Adding adding = node.content().add(options, progress)) {
            DirectoryBuilder wrap = adding.directory(Metadata.NONE);
            for (int i = 0; i < a.words().size(); i++) {
                Path file = Words.existing(a, i);
                Entry entry = a.has("--tar") ? tar(adding, file) : adding.path(file);
                table.row(entry.cid(), entry.size() > 0 ? entry.size() : entry.total(), file);
                if (a.has("--wrap")) {
                    wrap.add(file.getFileName().toString(), entry);
                } else {
                    adding.keep(entry);
                    roots.add(entry.cid());
                }
            }
            if (a.has("--wrap")) {
                Entry all = wrap.finish();
                adding.keep(all);
                roots.add(all.cid());
                table.row(all.cid(), all.total(), "");
            }
        }
        if (replicated) {
            for (Cid root : roots) {
                network.keep(root, a.option("--class", "standard"), a.has("--confirm"), CONFIRMATION);
                if (!a.has("--json")) {
                    network.shortfall(root).ifPresent(why -> out.printf("Warning: %s can get only %s.%n", root, why));
                }
            }
        }
        return table;
    }

    private static Entry tar(Adding adding, Path file) throws IOException {
        try (InputStream archive = Files.newInputStream(file)) {
            return adding.tar(archive);
        } catch (TarException e) {
            throw new IOException("%s: %s".formatted(file, e.getMessage()), e);
        }
    }

    private Object get(Arguments a, Progress progress) throws IOException {
        ContentPath path = Words.path(a, 0);
        String last =
                path.names().isEmpty() ? path.root().toString() : path.names().getLast();
        String name = a.word(1, last + (a.has("--tar") ? ".tar" : ""));
        Path file = Words.fresh(a, name);
        Symlinks symlinks = a.has("--all-symlinks") ? Symlinks.ALL : Symlinks.INSIDE;
        List<String> leftOut;
        try (Reading reading = node.content().read(node.patience())) {
            Cid cid = reading.find(path);
            leftOut = a.has("--tar")
                    ? tar(reading, cid, last, symlinks, file)
                    : reading.writeTo(cid, file, symlinks, progress::bytes);
        }
        String text = "%s is in %s.".formatted(path, file);
        if (!leftOut.isEmpty()) {
            text += "\nSymlinks that lead out of it were left out; --all-symlinks writes them too:\n  "
                    + String.join("\n  ", leftOut);
        }
        return new Shown(text, Map.of("file", file.toString(), "left out", leftOut));
    }

    private static List<String> tar(Reading reading, Cid cid, String name, Symlinks symlinks, Path file)
            throws IOException {
        try (OutputStream tar = Files.newOutputStream(file)) {
            return reading.writeTar(cid, name, symlinks, tar);
        } catch (IOException | RuntimeException | Error e) {
            Files.deleteIfExists(file);
            throw e;
        }
    }

    private Object cat(Arguments a, PrintStream out) throws IOException {
        ContentPath path = Words.path(a, 0);
        try (Reading reading = node.content().read(node.patience())) {
            Cid file = reading.find(path);
            if (!a.has("--json")) {
                reading.read(file, 0, Long.MAX_VALUE, out);
                out.flush();
                return null;
            }
            if (reading.stat(file).size() > MAX_TEXT) {
                throw new IOException(
                        "%s is too long for one answer: write it to a file by `ipfs get`.".formatted(path));
            }
            var text = new ByteArrayOutputStream();
            reading.read(file, 0, MAX_TEXT, text);
            return new Shown("", Map.of("text", text.toString(StandardCharsets.UTF_8)));
        }
    }

    private Object ls(Arguments a) throws IOException {
        Table table = Table.of("cid", "type", "bytes", "name");
        try (Reading reading = node.content().read(node.patience())) {
            List<Item> items = reading.list(reading.find(Words.path(a, 0)));
            reading.blocks().expect(items.stream().map(Item::cid).toList());
            for (Item item : items) {
                Stat stat = reading.stat(item.cid());
                table.row(item.cid(), type(stat), stat.isDirectory() ? item.cumulative() : stat.size(), item.name());
            }
        }
        return table;
    }

    static String type(Stat stat) {
        return stat.isDirectory() ? "folder" : stat.type().name().toLowerCase(Locale.ROOT);
    }

    /// What is known of a file, as `ipfs stat PATH` shows it.
    static Table show(ContentPath path, Stat stat, boolean pinned) {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("path", path);
        values.put("cid", stat.cid());
        values.put("type", type(stat));
        values.put("bytes", stat.size());
        values.put("bytes with all below", stat.cumulative());
        values.put("links", stat.links());
        values.put(
                "mode",
                stat.mode().isPresent()
                        ? Optional.of("%04o".formatted(stat.mode().getAsInt()))
                        : Optional.empty());
        values.put("modified", stat.modified().map(time -> Instant.ofEpochSecond(time.seconds(), time.nanos())));
        values.put("pinned", pinned);
        return Table.single(values);
    }
}
