package network.mycelium.ipfs.provider.names;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import network.mycelium.ipfs.content.Item;
import network.mycelium.ipfs.content.Reading;
import network.mycelium.ipfs.content.Stat;
import network.mycelium.ipfs.core.ipld.NameBytes;
import network.mycelium.ipfs.core.unixfs.Metadata;
import network.mycelium.ipfs.provider.IpfsNode;
import network.mycelium.ipfs.provider.names.FileService.Wait;
import network.mycelium.ipfs.replication.mfs.MfsPath;
import network.mycelium.ipfs.replication.mfs.TreeEdit.Write;
import network.mycelium.ipfs.replication.mfs.TreeReplica.Change;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Confirmation;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.ValueType;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `ipfs files`.
@Component
public final class MfsCommands implements CommandGroup {
    /// The limit of `read --json`, which cannot stream.
    private static final int MAX_TEXT = 1 << 20;

    private static final ValueType MFS_PATH = ValueType.parsedBy(MfsPath::parse);
    private static final ValueType BYTES = ValueType.integer(0, Long.MAX_VALUE);
    private static final String PARENTS = "Create missing parent directories";

    private final IpfsNode node;
    private final FileService files;

    @Activate
    public MfsCommands(@Reference IpfsNode node, @Reference IpfsNames names) {
        this.node = node;
        this.files = names.files();
    }

    @Override
    public CommandList commands() {
        CommandBuilder command = Command.named("files", "Read and change the network's mutable file system")
                .access(Access.STANDARD);
        Stream.of(readCommands(), writeCommands(), entryCommands())
                .flatMap(List::stream)
                .forEach(command::subcommand);
        return CommandList.of("ipfs", command.build()).topic("Names and mutable files");
    }

    private List<Command> readCommands() {
        return List.of(
                Command.named("ls", "List a directory")
                        .argument("[PATH]", ValueType.TEXT.orElse("/"), "The directory")
                        .example("/site")
                        .runs(this::list),
                Command.named("stat", "Show the CID and the size of an entry")
                        .argument("[PATH]", ValueType.TEXT.orElse("/"), "The entry")
                        .example("/site")
                        .runs(this::stat),
                Command.named("read", "Print the content of a file")
                        .argument("PATH", "The file")
                        .option("--offset N", BYTES.orElse(0), "The first byte")
                        .option("--count N", BYTES, "The most bytes")
                        .example("/site/index.html")
                        .runs(this::read),
                Command.named("flush", "Confirm that another member has stored all changes")
                        .argument("[PATH]", MFS_PATH.orElse("/"), "The entry whose CID is printed")
                        .example("/site")
                        .runs(a -> shown(files.flush(path(a), node.patience()))));
    }

    private static CommandBuilder changing(String name, String summary) {
        return Command.named(name, summary).option("--no-flush", "Do not wait until another member has stored it");
    }

    private List<Command> writeCommands() {
        return List.of(
                changing("write", "Write standard input into a file")
                        .argument("PATH", MFS_PATH, "The file")
                        .option("--create", "Create the file if it is missing")
                        .option("--parents|-p", PARENTS)
                        .option("--truncate", "Remove the old content first")
                        .option("--offset N", BYTES.orElse(0), "Where to write the first byte")
                        .option("--count N", BYTES, "The most bytes")
                        .example("/site/index.html --create --truncate")
                        .runs(this::write),
                changing("chmod", "Set the permissions of an entry")
                        .argument("MODE", ValueType.parsedBy(FileService::mode), "The permissions, in octal")
                        .argument("PATH", MFS_PATH, "The entry")
                        .example("0755 /bin/run")
                        .runs(a -> change(a, edit -> edit.describe(path(a), a.get("MODE", Metadata.class)))),
                changing("touch", "Set the modification time of an entry")
                        .argument("PATH", MFS_PATH, "The entry")
                        .option("--mtime SECONDS", BYTES, "The time since 1970. Default: now")
                        .example("/site/index.html")
                        .runs(a ->
                                change(a, edit -> edit.describe(path(a), FileService.time(number(a, "--mtime"), 0)))));
    }

    private List<Command> entryCommands() {
        return List.of(
                changing("mkdir", "Create a directory")
                        .argument("PATH", MFS_PATH, "The directory")
                        .option("--parents|-p", PARENTS)
                        .example("/site/images --parents")
                        .runs(a -> change(a, edit -> edit.mkdir(path(a), a.has("--parents"), 1))),
                changing("cp", "Copy an entry, or content of the network, without copying its blocks")
                        .argument("SOURCE", "A path in the file system, /ipfs/CID or /ipns/NAME")
                        .argument("PATH", MFS_PATH, "The new entry, or a directory with a final slash")
                        .option("--parents|-p", PARENTS)
                        .option("--force", "Replace an existing file")
                        .example("/site /backup")
                        .runs(this::copy),
                changing("mv", "Rename or move an entry")
                        .argument("SOURCE", MFS_PATH, "The entry")
                        .argument("PATH", MFS_PATH, "The new path, or an existing directory")
                        .example("/draft /site")
                        .runs(a -> change(a, edit -> edit.move(a.get("SOURCE", MfsPath.class), path(a)))),
                changing("rm", "Remove an entry on all nodes")
                        .argument("PATH", MFS_PATH, "The entry")
                        .option("--recursive|-r", "Remove a directory with all its entries")
                        .option("--yes", Confirmation.YES_HELP)
                        .example("/draft --recursive")
                        .runs(this::remove));
    }

    private static MfsPath path(Arguments a) {
        return a.get("PATH", MfsPath.class);
    }

    private static OptionalLong number(Arguments a, String option) {
        return a.has(option) ? OptionalLong.of(a.longNumber(option)) : OptionalLong.empty();
    }

    private Wait waiting(Arguments a) {
        return new Wait(!a.has("--no-flush"), node.patience());
    }

    private static Shown shown(Cid cid) {
        return new Shown(cid.toString(), Map.of("cid", cid.toString()));
    }

    private Shown root() throws IOException {
        Cid root = files.replica().current().root();
        return new Shown("The root is now %s.".formatted(root), Map.of("root", root.toString()));
    }

    private Object change(Arguments a, Change change) throws IOException {
        files.change(waiting(a), change);
        return root();
    }

    private static String type(Stat stat) {
        return stat.isDirectory() ? "directory" : stat.type().name().toLowerCase(Locale.ROOT);
    }

    private Object list(Arguments a) throws IOException {
        return files.read(a.text("PATH"), node.patience(), (reading, cid) -> {
            Table table = Table.of("cid", "type", "bytes", "name");
            List<Item> items = new ArrayList<>(FileService.list(reading, cid, a.text("PATH")));
            items.sort(Comparator.comparing(Item::name));
            for (Item item : items) {
                Stat stat = reading.stat(item.cid());
                table.row(
                        item.cid(),
                        type(stat),
                        stat.isDirectory() ? item.cumulative() : stat.size(),
                        NameBytes.display(item.name()));
            }
            return table;
        });
    }

    private Object stat(Arguments a) throws IOException {
        Stat stat = files.read(a.text("PATH"), node.patience(), Reading::stat);
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("cid", stat.cid());
        values.put("type", type(stat));
        values.put("bytes", stat.size());
        values.put("total bytes", stat.cumulative());
        values.put("mode", stat.mode().stream().mapToObj("%04o"::formatted).findAny());
        values.put("modified", stat.modified().map(time -> Instant.ofEpochSecond(time.seconds(), time.nanos())));
        return Table.single(values);
    }

    private Object read(Arguments a, PrintStream out) throws IOException {
        var text = new ByteArrayOutputStream();
        files.readFile(a.text("PATH"), a.longNumber("--offset"), number(a, "--count"), node.patience(), length -> {
            if (a.has("--json") && length > MAX_TEXT) {
                throw new IOException("%s is too large for a JSON response. Use --count.".formatted(a.text("PATH")));
            }
            return a.has("--json") ? text : out;
        });
        out.flush();
        return a.has("--json") ? new Shown("", Map.of("text", text.toString(UTF_8))) : null;
    }

    private Object write(Arguments a) throws IOException {
        var how = new Write(
                a.longNumber("--offset"),
                a.has("--create"),
                a.has("--parents"),
                a.has("--truncate"),
                1,
                Optional.empty());
        files.write(path(a), a.input(), number(a, "--count"), how, waiting(a));
        return root();
    }

    private Object copy(Arguments a) throws IOException {
        files.copy(a.text("SOURCE"), path(a), a.has("--parents"), a.has("--force"), waiting(a));
        return root();
    }

    private Object remove(Arguments a, PrintStream out) throws IOException, CommandException {
        MfsPath path = path(a);
        Stat stat = files.stat(path, node.patience());
        if (stat.isDirectory() && !a.has("--recursive")) {
            throw new IOException("%s is a directory. Pass --recursive to remove it.".formatted(path));
        }
        Confirmation.require("%s (%,d bytes) is removed on all nodes.".formatted(path, stat.cumulative()), a, out);
        files.change(waiting(a), edit -> {
            if (!edit.cid(path).equals(stat.cid())) {
                throw new IOException("%s has changed meanwhile, and was not removed.".formatted(path));
            }
            edit.remove(path, true, false);
        });
        return new Shown(
                "Removed %s. Until the next garbage collection, `ipfs files cp /ipfs/%s %1$s` restores it."
                        .formatted(path, stat.cid()),
                Map.of("cid", stat.cid().toString()));
    }
}
