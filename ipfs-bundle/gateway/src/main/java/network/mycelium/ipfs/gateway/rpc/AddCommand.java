package network.mycelium.ipfs.gateway.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import network.mycelium.ipfs.content.AddOptions;
import network.mycelium.ipfs.content.Adding;
import network.mycelium.ipfs.content.Content;
import network.mycelium.ipfs.core.unixfs.Chunking;
import network.mycelium.ipfs.core.unixfs.DirectoryBuilder;
import network.mycelium.ipfs.core.unixfs.Entry;
import network.mycelium.ipfs.core.unixfs.Metadata;
import network.mycelium.ipfs.core.unixfs.Profile;
import network.mycelium.ipfs.core.unixfs.UnixFs.Time;
import network.mycelium.ipfs.gateway.rpc.Multipart.Part;
import network.mycelium.support.http.HttpException;
import network.mycelium.support.http.Query;

/// `add`: files and directories, as they arrive. A directory is completed when the first file outside it arrives.
record AddCommand(Content content) implements Command {
    private static final long PROGRESS = 256 << 10;
    private static final int MAX_LINK = 4_096;
    private static final int MAX_DEPTH = 1_000;

    /// What changes the result and is not offered: to ignore it would give other CIDs than were asked for.
    private static final List<String> MISSING =
            List.of("trickle", "nocopy", "fscache", "inline", "to-files", "max-file-links", "max-directory-links");

    @Override
    public void run(Call call) throws IOException {
        Query query = call.options();
        for (String option : MISSING) {
            if (query.text(option).filter(value -> !value.equals("false")).isPresent()) {
                throw new HttpException(400, "this node does not offer the option " + option);
            }
        }
        String hash = query.text("hash").orElse("sha2-256");
        if (!hash.equals("sha2-256")) {
            throw new HttpException(400, "blocks are named by sha2-256 here, not by " + hash);
        }
        AddOptions options = options(query);
        try (Adding adding = content.add(options, (path, entry) -> {})) {
            new Upload(call, adding, options).run();
        }
    }

    private static AddOptions options(Query query) throws HttpException {
        OptionalLong version = query.number("cid-version");
        if (version.orElse(1) != 0 && version.orElse(1) != 1) {
            throw new HttpException(400, "unknown CID version: " + version.getAsLong());
        }
        Profile profile = version.orElse(1) == 0 ? Profile.V0_2015 : Profile.V1_2025;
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

    /// A directory that may still get entries.
    private record Folder(String path, String name, DirectoryBuilder builder) {}

    private static final class Upload {
        private final Call call;
        private final Query query;
        private final Adding adding;
        private final AddOptions options;
        private final boolean silent;
        private final boolean progress;
        private final Optional<DirectoryBuilder> wrapper;
        private final Deque<Folder> way = new ArrayDeque<>();
        private boolean hasFiles;

        private Upload(Call call, Adding adding, AddOptions options) throws HttpException {
            this.call = call;
            this.query = call.options();
            this.adding = adding;
            this.options = options;
            this.silent = query.flag("silent", false);
            this.progress = query.flag("progress", false) && !silent;
            this.wrapper = query.flag("wrap-with-directory", false)
                    ? Optional.of(adding.directory(Metadata.NONE))
                    : Optional.empty();
        }

        private void run() throws IOException {
            Multipart files = call.files();
            for (Optional<Part> next; (next = files.next()).isPresent(); ) {
                hasFiles = true;
                add(next.get());
            }
            if (!hasFiles) {
                throw new HttpException(400, "expected a file argument");
            }
            leaveTo("");
            if (wrapper.isPresent()) {
                Entry root = wrapper.get().finish();
                adding.keep(root);
                tell("", root);
            }
        }

        private void add(Part part) throws IOException {
            String path = decode(part.file());
            List<String> names = Arrays.stream(path.split("/"))
                    .filter(name -> !name.isEmpty())
                    .toList();
            if (names.contains("..") || names.contains(".") || names.size() > MAX_DEPTH) {
                throw new HttpException(400, "a file cannot be called " + path);
            }
            String full = String.join("/", names);
            if (part.type().startsWith("application/x-directory")) {
                enter(names, metadata(part));
                return;
            }
            if (!names.isEmpty()) {
                enter(names.subList(0, names.size() - 1), Metadata.NONE);
            }
            Entry entry = part.type().startsWith("application/symlink")
                    ? adding.symlink(new String(part.body().readNBytes(MAX_LINK), UTF_8), metadata(part))
                    : adding.file(progress ? new Counted(part.body(), full) : part.body(), metadata(part));
            place(full, names.isEmpty() ? call.text(entry.cid()) : names.getLast(), entry);
        }

        private static String decode(String name) {
            try {
                return URLDecoder.decode(name, UTF_8);
            } catch (IllegalArgumentException e) {
                // Some clients send it as it is.
                return name;
            }
        }

        /// Opens the directories that are not open yet.
        private void enter(List<String> names, Metadata metadata) throws IOException {
            leaveTo(String.join("/", names));
            for (int depth = way.size(); depth < names.size(); depth++) {
                Metadata own = depth == names.size() - 1 ? metadata : Metadata.NONE;
                way.push(new Folder(
                        String.join("/", names.subList(0, depth + 1)), names.get(depth), adding.directory(own)));
            }
        }

        /// Completes all directories that are not ancestors of this path.
        private void leaveTo(String path) throws IOException {
            while (!way.isEmpty() && !(path + "/").startsWith(way.peek().path() + "/")) {
                Folder folder = way.pop();
                place(folder.path(), folder.name(), folder.builder().finish());
            }
        }

        private void place(String path, String name, Entry entry) throws IOException {
            if (!way.isEmpty()) {
                way.peek().builder().add(name, entry);
            } else if (wrapper.isPresent()) {
                wrapper.get().add(name, entry);
            } else {
                adding.keep(entry);
            }
            tell(path.isEmpty() ? name : path, entry);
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
            OptionalLong wanted = query.number("mode");
            if (wanted.isPresent()) {
                mode = OptionalInt.of((int) wanted.getAsLong() & 07777);
            } else if (options.mode() && given.text("mode").isPresent()) {
                mode = OptionalInt.of((int) Long.parseLong(given.text("mode").get(), 8) & 07777);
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
