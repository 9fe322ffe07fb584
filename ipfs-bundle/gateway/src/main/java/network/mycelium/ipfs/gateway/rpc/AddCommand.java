package network.mycelium.ipfs.gateway.rpc;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import network.mycelium.ipfs.content.AddOptions;
import network.mycelium.ipfs.content.Adding;
import network.mycelium.ipfs.content.Content;
import network.mycelium.ipfs.core.ipld.NameBytes;
import network.mycelium.ipfs.core.unixfs.Chunking;
import network.mycelium.ipfs.core.unixfs.Entry;
import network.mycelium.ipfs.core.unixfs.Metadata;
import network.mycelium.ipfs.core.unixfs.Profile;
import network.mycelium.ipfs.core.unixfs.UnixFs.Time;
import network.mycelium.ipfs.gateway.rpc.Multipart.Part;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.support.http.HttpException;
import network.mycelium.support.http.Query;

/// `add`: stores files as they arrive, and their directories at the end.
record AddCommand(Content content, MfsTarget files) {
    private static final long PROGRESS = 256 << 10;
    private static final int MAX_LINK = 4_096;
    private static final int MAX_DEPTH = 1_000;
    /// More links than this do not fit into a block that other nodes accept.
    private static final int MAX_WIDTH = 8_192;

    Endpoint endpoint() {
        return Endpoint.of(
                        "add",
                        this::run,
                        "chunker|s",
                        "cid-version",
                        "empty-dirs|E",
                        "hash",
                        "max-file-links",
                        "mode",
                        "mtime",
                        "mtime-nsecs",
                        "only-hash|n",
                        "pin",
                        "pin-name",
                        "preserve-mode",
                        "preserve-mtime",
                        "progress|p",
                        "raw-leaves",
                        "silent",
                        "to-files",
                        "wrap-with-directory|w",
                        // Every pinned root is announced at once.
                        "fast-provide-root",
                        // It has no effect without inline.
                        "inline-limit",
                        // The client acts on these.
                        "dereference-args",
                        "dereference-symlinks",
                        "hidden|H",
                        "ignore",
                        "ignore-rules-path",
                        "quiet|q",
                        "quieter|Q",
                        "recursive|r",
                        "stdin-name")
                .without(
                        "trickle|t",
                        "nocopy",
                        "fscache",
                        "inline",
                        "max-directory-links",
                        "max-hamt-fanout",
                        "fast-provide-wait");
    }

    private void run(Call call) throws IOException {
        Query query = call.options();
        AddOptions options = options(query);
        if (query.text("to-files").isPresent() && (options.onlyHash() || query.flag("wrap-with-directory", false))) {
            throw new HttpException(400, "to-files cannot be combined with only-hash or wrap-with-directory");
        }
        if (query.text("pin-name").isPresent() && options.pin().isEmpty()) {
            throw new HttpException(400, "pin-name requires pin");
        }
        try (Adding adding = content.add(options, (path, entry) -> {})) {
            new Upload(call, adding, options, files).run();
        }
    }

    private static Profile profile(Query query) throws HttpException {
        long version = query.number("cid-version").orElse(1);
        if (version != 0 && version != 1) {
            throw new HttpException(400, "unknown CID version: " + version);
        }
        long hash = BlockCommands.hash(query.text("hash").orElse("sha2-256"));
        if (version == 0 && hash != Multicodec.SHA2_256.code()) {
            throw new HttpException(400, "CIDv0 only supports sha2-256");
        }
        Profile profile = version == 0 ? Profile.V0_2015 : Profile.V1_2025;
        long width = query.number("max-file-links").orElse(profile.width());
        if (width < 2 || width > MAX_WIDTH) {
            throw new HttpException(400, "max-file-links must be from 2 to " + MAX_WIDTH);
        }
        return profile.withHash(hash).withWidth((int) width);
    }

    private static AddOptions options(Query query) throws HttpException {
        Profile profile = profile(query);
        boolean metadata = query.flag("preserve-mode", false)
                || query.flag("preserve-mtime", false)
                || query.text("mode").isPresent()
                || query.text("mtime").isPresent();
        boolean raw = query.flag("raw-leaves", profile.rawLeaves() && !metadata);
        if (raw && metadata) {
            throw new HttpException(
                    400, "raw-leaves can't be used with UnixFS metadata like mode or modification time");
        }
        AddOptions options = AddOptions.of(profile)
                .withRawLeaves(raw)
                .withOnlyHash(query.flag("only-hash", false))
                .withMetadata(query.flag("preserve-mode", false), query.flag("preserve-mtime", false))
                .withPin(query.flag("pin", true) ? query.text("pin-name").or(() -> Optional.of("")) : Optional.empty());
        Optional<String> chunker = query.text("chunker");
        return chunker.isEmpty()
                ? options
                : options.withChunking(Chunking.parse(chunker.get().equals("default") ? "size-262144" : chunker.get()));
    }

    private static final class Upload {
        private final Call call;
        private final Query query;
        private final Adding adding;
        private final AddOptions options;
        private final MfsTarget files;
        private final boolean silent;
        private final boolean progress;
        private final UploadTree tree;
        /// Files at the top that follow a directory. Clients take the last value as the last argument's.
        private final List<Map.Entry<String, Entry>> later = new ArrayList<>();
        private boolean wraps;
        private boolean hasDirectory;
        private int roots;

        private Upload(Call call, Adding adding, AddOptions options, MfsTarget files) throws HttpException {
            this.call = call;
            this.query = call.options();
            this.adding = adding;
            this.options = options;
            this.files = files;
            this.silent = query.flag("silent", false);
            this.progress = query.flag("progress", false) && !silent;
            this.wraps = query.flag("wrap-with-directory", false);
            this.tree = new UploadTree(
                    adding, query.flag("empty-dirs", true), Runtime.getRuntime().maxMemory() / 8, this::completed);
        }

        private void run() throws IOException {
            Multipart parts = call.files();
            Optional<Part> next = parts.next();
            if (next.isEmpty()) {
                throw new HttpException(400, "expected a file argument");
            }
            for (; next.isPresent(); next = parts.next()) {
                add(next.get());
            }
            if (wraps) {
                root("", tree.wrap());
                return;
            }
            tree.finish();
            for (Map.Entry<String, Entry> file : later) {
                root(file.getKey(), file.getValue());
            }
        }

        private void add(Part part) throws IOException {
            String path = Options.decode(part.file());
            List<String> names = Arrays.stream(path.split("/"))
                    .filter(name -> !name.isEmpty() && !name.equals("."))
                    .toList();
            if (names.contains("..") || names.size() > MAX_DEPTH) {
                throw new HttpException(400, "a file cannot be called " + path);
            }
            if (part.type().startsWith("application/x-directory")) {
                // A directory named `.` holds all that follows.
                wraps |= names.isEmpty();
                hasDirectory = true;
                tree.directory(names, metadata(part));
                return;
            }
            String full = String.join("/", names);
            Entry entry = part.type().startsWith("application/symlink")
                    ? adding.symlink(
                            target(part),
                            new Metadata(OptionalInt.empty(), metadata(part).modified()))
                    : adding.file(progress ? new Counted(part.body(), full) : part.body(), metadata(part));
            String name = names.isEmpty() ? call.text(entry.cid()) : full;
            if (wraps || names.size() > 1) {
                hasDirectory = true;
                tree.file(names.isEmpty() ? List.of(name) : names, entry);
                tell(name, entry);
            } else if (hasDirectory) {
                later.add(Map.entry(name, entry));
            } else {
                root(name, entry);
            }
        }

        private static String target(Part symlink) throws IOException {
            byte[] target = symlink.body().readNBytes(MAX_LINK + 1);
            if (target.length > MAX_LINK) {
                throw new HttpException(400, "the target of a symlink is limited to %d bytes".formatted(MAX_LINK));
            }
            return NameBytes.decode(target);
        }

        private void completed(String path, Entry directory) throws IOException {
            if (wraps || path.contains("/")) {
                tell(path, directory);
            } else {
                root(path, directory);
            }
        }

        private void root(String name, Entry entry) throws IOException {
            Optional<String> target = query.text("to-files");
            if (++roots > 1 && target.filter(path -> !path.endsWith("/")).isPresent()) {
                throw new HttpException(400, "to-files must end with / to take more than one entry");
            }
            adding.keep(entry);
            if (target.isPresent()) {
                files.copy(entry.cid(), target.get(), name);
            }
            tell(name, entry);
        }

        private void tell(String name, Entry entry) throws IOException {
            if (!silent) {
                call.emit("Name", name, "Hash", call.text(entry.cid()), "Size", Long.toString(entry.total()));
            }
        }

        private Metadata metadata(Part part) throws HttpException {
            int question = part.name().indexOf('?');
            var given = new Query(question < 0 ? "" : part.name().substring(question + 1));
            OptionalInt mode = OptionalInt.empty();
            Optional<String> wanted = query.text("mode");
            if (wanted.isPresent()) {
                // As in Go, a leading 0 means octal.
                mode = OptionalInt.of(GoFileMode.toPosix(Long.decode(wanted.get())));
            } else if (options.mode() && given.text("mode").isPresent()) {
                mode = OptionalInt.of(
                        GoFileMode.toPosix(Long.parseLong(given.text("mode").get(), 8)));
            }
            Query times = query.text("mtime").isPresent() ? query : given;
            boolean isTimed = options.modified() || times == query;
            OptionalLong time = isTimed ? times.number("mtime") : OptionalLong.empty();
            int nanos = Math.clamp(times.number("mtime-nsecs").orElse(0), 0, 999_999_999);
            return new Metadata(
                    mode, time.isPresent() ? Optional.of(new Time(time.getAsLong(), nanos)) : Optional.empty());
        }

        /// Tells how much of a file has come.
        private final class Counted extends FilterInputStream {
            private final String name;
            private long count;
            private long told;

            private Counted(InputStream in, String name) {
                super(in);
                this.name = name;
            }

            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                int read = super.read(bytes, offset, length);
                count += Math.max(0, read);
                if (count - told >= PROGRESS || read < 0 && count > told) {
                    told = count;
                    call.emit("Name", name, "Bytes", count);
                }
                return read;
            }
        }
    }
}
