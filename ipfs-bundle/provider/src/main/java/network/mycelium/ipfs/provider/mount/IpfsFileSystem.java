package network.mycelium.ipfs.provider.mount;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import network.mycelium.ipfs.content.ContentPath;
import network.mycelium.ipfs.content.NotThereException;
import network.mycelium.ipfs.core.ipld.NameBytes;
import network.mycelium.ipfs.core.unixfs.UnixFs.Type;
import network.mycelium.libp2p.multiformats.Cid;
import org.cryptomator.jfuse.api.DirFiller;
import org.cryptomator.jfuse.api.Errno;
import org.cryptomator.jfuse.api.FileInfo;
import org.cryptomator.jfuse.api.FuseConfig;
import org.cryptomator.jfuse.api.FuseConnInfo;
import org.cryptomator.jfuse.api.FuseOperations;
import org.cryptomator.jfuse.api.Stat;
import org.cryptomator.jfuse.api.Statvfs;

/// The FUSE operations of a mount. libfuse calls them on its own threads.
///
/// `ipfs/CID` is content. `ipns/NAME` and `mfs` are symlinks to it, which the kernel reads at each use. So nothing else
/// ever changes, and the kernel can cache it all. `open` returns ENOSYS, after which the kernel opens files itself.
final class IpfsFileSystem implements FuseOperations {
    private static final Logger LOG = System.getLogger(IpfsFileSystem.class.getName());

    private static final String IPFS = "/ipfs/";
    private static final String IPNS = "/ipns/";
    private static final String MFS = "/mfs";
    private static final int BLOCK_BYTES = 4_096;
    /// Not setuid and setgid: `cp -a` as root would give them to a stranger's program.
    private static final int SHOWN_MODE = 01777;

    /// What the symlinks point to.
    interface Links {
        /// The root of the mutable file system.
        Cid files() throws IOException;

        /// The names to list.
        List<String> names();

        ContentPath resolve(String path) throws IOException;
    }

    private interface Request {
        int run() throws IOException;
    }

    private final MountedContent content;
    private final Links links;
    private final Errno errno;
    private final int owner;
    private final int group;
    private final Instant mounted = Instant.now();
    private final FileTimes times = new FileTimes(InstantSource.system());
    private final AtomicInteger running = new AtomicInteger();
    private final AtomicLong bytesRead = new AtomicLong();
    private final AtomicLong errors = new AtomicLong();
    private volatile boolean isClosed;
    private volatile boolean hasNoOpen;

    IpfsFileSystem(MountedContent content, Links links, Errno errno, int owner, int group) {
        this.content = content;
        this.links = links;
        this.errno = errno;
        this.owner = owner;
        this.group = group;
    }

    @Override
    public Errno errno() {
        return errno;
    }

    @Override
    public Set<Operation> supportedOperations() {
        return EnumSet.of(
                Operation.INIT,
                Operation.GET_ATTR,
                Operation.READLINK,
                Operation.OPEN,
                Operation.READ,
                Operation.READ_DIR,
                Operation.STATFS);
    }

    @Override
    public void init(FuseConnInfo connection, FuseConfig config) {
        // Reads of a file then arrive in order.
        connection.setWant(connection.want() & ~FuseConnInfo.FUSE_CAP_ASYNC_READ);
        StatFields.useInodes(config);
        hasNoOpen = (connection.capable() & FuseConnInfo.FUSE_CAP_NO_OPEN_SUPPORT) != 0;
    }

    /// An exception that reached libfuse would end the process.
    private int serve(String path, Request request) {
        running.incrementAndGet();
        try {
            return isClosed ? -errno.eio() : request.run();
        } catch (NoSuchFileException | NotThereException e) {
            return -errno.enoent();
        } catch (IOException | RuntimeException | Error e) {
            LOG.log(errors.incrementAndGet() <= 100 ? Level.WARNING : Level.DEBUG, "Reading {0} failed: {1}", path, e);
            return -errno.eio();
        } finally {
            running.decrementAndGet();
        }
    }

    @Override
    public int getattr(String given, Stat stat, FileInfo file) {
        String path = RawNames.decode(given);
        return serve(path, () -> {
            StatFields.setInode(stat, path);
            stat.setUid(owner);
            stat.setGid(group);
            stat.setNLink((short) 1);
            setTimes(stat, mounted, mounted);
            if (path.equals("/") || path.equals("/ipfs") || path.equals("/ipns")) {
                stat.setMode(Stat.S_IFDIR | 0555);
            } else if (path.startsWith(IPFS)) {
                describe(path.substring(IPFS.length()), stat);
            } else {
                stat.setMode(Stat.S_IFLNK | 0777);
                stat.setSize(NameBytes.encode(target(path)).length);
            }
            return 0;
        });
    }

    private void describe(String path, Stat stat) throws IOException {
        var entry = content.stat(path);
        if (entry.type() == Type.SYMLINK) {
            stat.setMode(Stat.S_IFLNK | 0777);
            stat.setSize(NameBytes.encode(content.target(path)).length);
        } else if (entry.isDirectory()) {
            stat.setMode(Stat.S_IFDIR | (entry.mode().orElse(0755) & SHOWN_MODE));
        } else {
            stat.setMode(Stat.S_IFREG | (entry.mode().orElse(0644) & SHOWN_MODE));
            stat.setSize(entry.size());
            StatFields.setBlocks(stat);
        }
        Instant seen = times.of(path, entry.cid());
        setTimes(
                stat,
                entry.modified()
                        .map(time -> Instant.ofEpochSecond(time.seconds(), time.nanos()))
                        .orElse(seen),
                seen);
    }

    private static void setTimes(Stat stat, Instant modified, Instant changed) {
        stat.mTime().set(modified);
        stat.aTime().set(modified);
        stat.cTime().set(changed);
    }

    private String target(String path) throws IOException {
        if (path.startsWith(IPFS)) {
            return content.target(path.substring(IPFS.length()));
        }
        if (path.equals(MFS)) {
            return "ipfs/" + links.files();
        }
        if (!path.startsWith(IPNS)) {
            throw new NoSuchFileException(path);
        }
        try {
            return ".." + links.resolve(path);
        } catch (IllegalArgumentException e) {
            throw new NoSuchFileException(path, null, e.getMessage());
        }
    }

    @Override
    public int readlink(String path, ByteBuffer buffer, long length) {
        return serve(path, () -> {
            String text = target(RawNames.decode(path));
            if (text.indexOf(0) >= 0) {
                throw new IOException("the link's target has a zero byte");
            }
            byte[] target = NameBytes.encode(text);
            if (target.length >= length) {
                return -errno.enametoolong();
            }
            buffer.put(target).put((byte) 0);
            return 0;
        });
    }

    @Override
    public int open(String path, FileInfo file) {
        return hasNoOpen ? -errno.enosys() : 0;
    }

    @Override
    public int read(String path, ByteBuffer buffer, long count, long offset, FileInfo file) {
        return serve(path, () -> {
            byte[] bytes = content.read(RawNames.decode(path).substring(IPFS.length()), offset, (int) count);
            buffer.put(bytes);
            bytesRead.addAndGet(bytes.length);
            return bytes.length;
        });
    }

    @Override
    public int readdir(String given, DirFiller filler, long offset, FileInfo file, int flags) {
        String path = RawNames.decode(given);
        return serve(path, () -> {
            List<String> entries = switch (path) {
                case "/" -> List.of("ipfs", "ipns", "mfs");
                case "/ipfs" -> List.of();
                case "/ipns" -> links.names();
                default -> content.list(path.substring(IPFS.length()));
            };
            RawNames.fill(filler, ".", path);
            RawNames.fill(filler, "..", path.substring(0, Math.max(1, path.lastIndexOf('/'))));
            for (String name : entries) {
                RawNames.fill(filler, RawNames.listed(name), (path.equals("/") ? "" : path) + "/" + name);
            }
            return 0;
        });
    }

    /// It has no blocks, as procfs: its content has no total size, and `df` would show it as full.
    @Override
    public int statfs(String path, Statvfs facts) {
        facts.setBsize(BLOCK_BYTES);
        facts.setFrsize(BLOCK_BYTES);
        facts.setNameMax(RawNames.MAX_BYTES);
        return 0;
    }

    long bytesRead() {
        return bytesRead.get();
    }

    long errors() {
        return errors.get();
    }

    /// Fails all further requests.
    void close() {
        isClosed = true;
        content.close();
    }

    /// Whether a request is being served.
    boolean isBusy() {
        return running.get() > 0;
    }
}
