package network.mycelium.ipfs.provider.command;

import static network.mycelium.node.command.ValueType.PATH;
import static network.mycelium.node.command.ValueType.keyword;
import static network.mycelium.node.command.ValueType.parsedBy;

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
import network.mycelium.ipfs.core.ipld.NameBytes;
import network.mycelium.ipfs.core.unixfs.Chunking;
import network.mycelium.ipfs.core.unixfs.DirectoryBuilder;
import network.mycelium.ipfs.core.unixfs.Entry;
import network.mycelium.ipfs.core.unixfs.Metadata;
import network.mycelium.ipfs.core.unixfs.Profile;
import network.mycelium.ipfs.exchange.Partner;
import network.mycelium.ipfs.provider.IpfsNode;
import network.mycelium.ipfs.provider.MutableContent;
import network.mycelium.ipfs.provider.Replicas;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Sizes;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import network.mycelium.tar.TarException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `ipfs:` commands on files and directories.
@Component
public final class FileCommands implements CommandGroup {
    /// The limit of `cat --json`, which cannot stream.
    private static final int MAX_TEXT = 1 << 20;

    /// How long `--confirm` waits while no block is sent.
    private static final Duration CONFIRMATION = Duration.ofMinutes(2);

    private final IpfsNode node;

    // Only in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Replicas replicas;

    @Reference
    MutableContent mutable;

    @Activate
    public FileCommands(@Reference IpfsNode node) {
        this.node = node;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "ipfs",
                        Command.named("add", "Add files and directories, and pin them")
                                .argument("FILE...", PATH, "Files or directories; directories are added recursively")
                                .option("--tar", "Add the content of tar archives, without unpacking them on disk")
                                .option(
                                        "--wrap|--wrap-with-directory",
                                        "Wrap all files in one directory, which keeps their names")
                                .option("--hidden", "Include files in directories whose name begins with a dot")
                                .option("--mode|--preserve-mode", "Store permissions; this changes the CIDs")
                                .option("--times|--preserve-mtime", "Store modification times; this changes the CIDs")
                                .option("--only-hash", "Print the CIDs and store nothing")
                                .option("--no-pin", "Do not pin; the next garbage collection removes the content")
                                .option("--name NAME", "A name for the pin")
                                .option(
                                        "--to-files TARGET",
                                        "Also link it into the mutable file system; end a directory with a slash")
                                .option(
                                        "--profile PROFILE",
                                        keyword("unixfs-v1-2025", "unixfs-v0-2015")
                                                .orElse("unixfs-v1-2025"),
                                        "The CID profile; the older one gives Kubo's classic Qm... CIDs")
                                .option(
                                        "--chunker CHUNKER",
                                        parsedBy(Chunking::parse),
                                        "How to split files: size-BYTES or fastcdc-BYTES. Default: that of the profile")
                                .option(
                                        "--class CLASS",
                                        keyword("critical", "sensitive", "standard", "public")
                                                .orElse("standard"),
                                        "The storage class, which sets the number and placement of replicas")
                                .option("--confirm", "Wait until other nodes have stored the replicas")
                                .example("photos --name holidays")
                                .example("db.dump --class critical --confirm")
                                .runs(this::add),
                        Command.named("get", "Write a file or directory to the host")
                                .argument("PATH", Words.CONTENT, Words.CONTENT_HELP)
                                .argument("[FILE]", PATH, "The destination. Default: the last name in PATH")
                                .option("--tar", "Write a tar archive")
                                .option("--all-symlinks", "Also write symlinks that point outside the directory")
                                .example("bafkqaaa photos")
                                .runs((a, out) -> get(a, new Progress(a, out))),
                        Command.named("cat", "Print the content of a file")
                                .argument("PATH", Words.CONTENT, Words.CONTENT_HELP)
                                .access(Access.STANDARD)
                                .example("bafkqaaa")
                                .runs(this::cat),
                        Command.named("ls", "List a directory")
                                .argument("PATH", Words.CONTENT, Words.CONTENT_HELP)
                                .access(Access.STANDARD)
                                .example("bafkqaaa")
                                .runs(this::ls))
                .topic("Files");
    }

    @Override
    public List<String> names(String kind, String command, List<String> before) {
        return kind.equals("CHUNKER") || kind.equals("--chunker")
                ? List.of("size-1048576", "size-262144", "fastcdc-262144")
                : List.of();
    }

    static AddOptions options(Arguments a) {
        Profile profile = a.is("--profile", "unixfs-v0-2015") ? Profile.V0_2015 : Profile.V1_2025;
        AddOptions options = AddOptions.of(profile)
                .withHidden(a.has("--hidden"))
                .withMetadata(a.has("--mode"), a.has("--times"))
                .withOnlyHash(a.has("--only-hash"))
                .withPin(a.has("--no-pin") ? Optional.empty() : Optional.of(a.option("--name", "")));
        return a.has("--chunker") ? options.withChunking(a.get("--chunker", Chunking.class)) : options;
    }

    private Object add(Arguments a, PrintStream out) throws IOException {
        var progress = new Progress(a, out);
        AddOptions options = options(a);
        Replicas network = replicas;
        boolean replicated = a.has("--class") || a.has("--confirm");
        if (replicated && (network == null || options.pin().isEmpty() || options.onlyHash())) {
            throw new UsageException("Options --class and --confirm require a network and a pin."
                    + " They cannot be combined with --no-pin or --only-hash.");
        }
        String target = a.option("--to-files", "/");
        if (a.has("--to-files")
                && (options.onlyHash()
                        || a.has("--wrap")
                        || !target.startsWith("/")
                        || (a.all("FILE").size() > 1 && !target.endsWith("/")))) {
            throw new UsageException("Option --to-files requires an absolute path, which for several files ends with"
                    + " a slash. It cannot be combined with --wrap or --only-hash.");
        }
        List<Entry> roots = new ArrayList<>();
        Table table = Table.of("cid", "bytes", "file");
        try (Adding adding = node.content().add(options, progress)) {
            DirectoryBuilder wrap = adding.directory(Metadata.NONE);
            for (String name : a.all("FILE")) {
                Path file = Words.existing(a, name);
                Entry entry = a.has("--tar") ? tar(adding, file) : adding.path(file);
                table.row(entry.cid(), entry.size() > 0 ? entry.size() : entry.total(), file);
                if (a.has("--wrap")) {
                    wrap.add(file.getFileName().toString(), entry);
                } else {
                    adding.keep(entry);
                    roots.add(entry);
                    if (a.has("--to-files")) {
                        mutable.addToFiles(entry.cid(), target, String.valueOf(file.getFileName()));
                    }
                }
            }
            if (a.has("--wrap")) {
                Entry all = wrap.finish();
                adding.keep(all);
                roots.add(all);
                table.row(all.cid(), all.total(), "");
            }
        }
        if (replicated) {
            var waiting = new ReplicaWait(
                    () -> node.exchange().partners().stream()
                            .mapToLong(Partner::sent)
                            .sum(),
                    bytes -> progress.tell("waiting for replicas, %s sent".formatted(Sizes.text(bytes))));
            for (Entry entry : roots) {
                Cid root = entry.cid();
                waiting.await(
                        entry.total(), () -> network.keep(root, a.text("--class"), a.has("--confirm"), CONFIRMATION));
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
        ContentPath path = Words.path(a, node);
        String last =
                path.names().isEmpty() ? path.root().toString() : path.names().getLast();
        String name = a.option("FILE", last + (a.has("--tar") ? ".tar" : ""));
        Path file = Words.fresh(a, name);
        Symlinks symlinks = a.has("--all-symlinks") ? Symlinks.ALL : Symlinks.INSIDE;
        List<String> leftOut;
        try (Reading reading = node.content().read(node.patience())) {
            Cid cid = reading.find(path);
            leftOut = a.has("--tar")
                    ? tar(reading, cid, last, symlinks, file)
                    : reading.writeTo(cid, file, symlinks, progress::bytes);
        }
        String text = "Wrote %s to %s.".formatted(path, file);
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
        ContentPath path = Words.path(a, node);
        try (Reading reading = node.content().read(node.patience())) {
            Cid file = reading.find(path);
            if (!a.has("--json")) {
                reading.read(file, 0, Long.MAX_VALUE, out);
                out.flush();
                return null;
            }
            if (reading.stat(file).size() > MAX_TEXT) {
                throw new IOException("%s is too large for a JSON response. Use `ipfs get`.".formatted(path));
            }
            var text = new ByteArrayOutputStream();
            reading.read(file, 0, MAX_TEXT, text);
            return new Shown("", Map.of("text", text.toString(StandardCharsets.UTF_8)));
        }
    }

    private Object ls(Arguments a) throws IOException {
        Table table = Table.of("cid", "type", "bytes", "name");
        try (Reading reading = node.content().read(node.patience())) {
            List<Item> items = reading.list(reading.find(Words.path(a, node)));
            reading.blocks().expect(items.stream().map(Item::cid).toList());
            for (Item item : items) {
                Optional<Stat> stat = reading.statEntry(item.cid());
                table.row(
                        item.cid(),
                        stat.map(FileCommands::type).orElse("block"),
                        stat.filter(one -> !one.isDirectory()).map(Stat::size).orElse(item.cumulative()),
                        NameBytes.display(item.name()));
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
