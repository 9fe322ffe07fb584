package network.mycelium.ipfs.provider.mount;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.ipfs.content.ContentPath;
import network.mycelium.ipfs.provider.IpfsNode;
import network.mycelium.ipfs.provider.MutableContent;
import network.mycelium.ipfs.replication.ipns.LoggedMap;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.ValueType;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.Metric.Sample;
import network.mycelium.node.metrics.Metric.Type;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.storage.Log;
import network.mycelium.storage.Stores;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// `ipfs mount` and `ipfs unmount`. The mount is stored, so it returns when the component starts again. Thread-safe.
@Component(immediate = true)
public final class IpfsMount implements CommandGroup, HealthCheck, MetricSource {
    private static final Logger LOG = System.getLogger(IpfsMount.class.getName());

    private static final String STORE = "mount";

    private final IpfsNode node;
    private final MutableContent names;
    private final Stores stores;
    private final Path scratch;
    /// The directory, with whether other users may read it. It has at most one entry.
    private final LoggedMap wanted;

    private volatile Optional<FuseMount> mount = Optional.empty();
    private volatile Optional<String> failure = Optional.empty();

    @Activate
    public IpfsMount(
            BundleContext context,
            @Reference IpfsNode node,
            @Reference MutableContent names,
            @Reference Stores stores) {
        this(node, names, stores, context.getDataFile("libfuse").toPath());
    }

    IpfsMount(IpfsNode node, MutableContent names, Stores stores, Path scratch) {
        this.node = node;
        this.names = names;
        this.stores = stores;
        this.scratch = scratch;
        // A directory of this host means nothing on the host of a restored node.
        this.wanted = new LoggedMap(stores.log(STORE, new Log.Options(16 << 20, false)));
    }

    @Activate
    synchronized void activate() {
        wanted.all().forEach((directory, allowOther) -> {
            try {
                if (FuseMount.isMounted(Path.of(directory))) {
                    FuseMount.detach(Path.of(directory));
                }
                mountOn(Path.of(directory), allowOther[0] != 0);
            } catch (IOException e) {
                failure = Optional.of(e.getMessage());
                LOG.log(Level.WARNING, "IPFS was not mounted again: {0}", e.getMessage());
            }
        });
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "ipfs",
                        Command.named("mount", "Create a read-only mount of content, names and mutable files")
                                .argument("DIRECTORY", ValueType.PATH, "An empty directory")
                                .option("--allow-other", "Let all users of the host read all content of the network")
                                .example("/mnt/ipfs")
                                .runs(a -> mount(a.file("DIRECTORY"), a.has("--allow-other"))),
                        Command.named("unmount", "Remove the mount, even if it is in use")
                                .localOnly()
                                .runs(_ -> unmount()))
                .topic("Names and mutable files");
    }

    synchronized Shown mount(Path given, boolean allowOther) throws IOException {
        if (mount.isPresent() && FuseMount.isMounted(mount.get().directory())) {
            throw new IOException("IPFS is already mounted on %s. Run `ipfs unmount` first."
                    .formatted(mount.get().directory()));
        }
        release();
        requireEmpty(given);
        Path directory = given.toRealPath();
        // First, so that a crash leaves no mount that the next start does not know.
        wanted.put(directory.toString(), new byte[] {(byte) (allowOther ? 1 : 0)});
        try {
            mountOn(directory, allowOther);
        } catch (IOException e) {
            wanted.remove(directory.toString());
            throw e;
        }
        return new Shown("Mounted on %s.".formatted(directory), Map.of("directory", directory.toString()));
    }

    private static void requireEmpty(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new IOException("%s is not a directory on the node's host. Create it first.".formatted(directory));
        }
        try (Stream<Path> entries = Files.list(directory)) {
            if (entries.findAny().isPresent()) {
                throw new IOException("%s is not empty. A mount would hide its entries.".formatted(directory));
            }
        }
    }

    private void mountOn(Path directory, boolean allowOther) throws IOException {
        requireEmpty(directory);
        var content = new MountedContent(node.content(), node.patience());
        mount = Optional.of(FuseMount.mount(directory, allowOther, content, new NodeLinks(), scratch));
        content.start();
    }

    private final class NodeLinks implements IpfsFileSystem.Links {
        @Override
        public Cid files() throws IOException {
            return names.root();
        }

        @Override
        public List<String> names() {
            return names.published();
        }

        @Override
        public ContentPath resolve(String path) throws IOException {
            return node.path(path);
        }
    }

    synchronized Shown unmount() throws IOException {
        String directory = wanted.all().keySet().stream()
                .findAny()
                .orElseThrow(() -> new IOException("IPFS is not mounted on this node."));
        release();
        return new Shown("Unmounted %s.".formatted(directory), Map.of("directory", directory));
    }

    private void release() throws IOException {
        if (mount.isPresent()) {
            mount.get().unmount();
        }
        mount = Optional.empty();
        failure = Optional.empty();
        for (String directory : wanted.all().keySet()) {
            wanted.remove(directory);
        }
    }

    @Override
    public String name() {
        return "ipfs mount";
    }

    @Override
    public Finding look() {
        Optional<Path> directory = mount.map(FuseMount::directory);
        Optional<String> problem = failure;
        try {
            if (directory.isPresent() && !FuseMount.isMounted(directory.get())) {
                problem = Optional.of("another program unmounted " + directory.get());
            }
        } catch (IOException e) {
            problem = Optional.of("the mount table cannot be read: " + e.getMessage());
        }
        return new Finding(
                directory.map(Path::toString).orElse("off"),
                problem.stream()
                        .map(why -> new Problem(
                                "IPFS is not mounted: " + why, "run `ipfs mount DIRECTORY` again, or `ipfs unmount`"))
                        .toList());
    }

    @Override
    public List<Metric> read() {
        return mount.stream()
                .flatMap(files -> Stream.of(
                        counter("read_bytes", "Bytes that the kernel read from the mount.", files.bytesRead()),
                        counter("errors", "Requests to the mount that failed with an I/O error.", files.errors())))
                .toList();
    }

    private static Metric counter(String name, String help, long value) {
        return new Metric(
                "mycelium_ipfs_mount_%s_total".formatted(name),
                Type.COUNTER,
                help,
                List.of(new Sample("", Map.of(), (double) value)));
    }

    @Deactivate
    synchronized void deactivate() throws IOException {
        try {
            if (mount.isPresent()) {
                mount.get().unmount();
            }
        } finally {
            stores.close(STORE);
        }
    }
}
