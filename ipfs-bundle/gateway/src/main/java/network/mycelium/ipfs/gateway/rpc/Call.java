package network.mycelium.ipfs.gateway.rpc;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.ipfs.content.ContentPath;
import network.mycelium.ipfs.content.Names;
import network.mycelium.ipfs.core.ipld.DagJson;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.ipfs.core.ipld.NameBytes;
import network.mycelium.ipfs.gateway.blocks.DeferredOutput;
import network.mycelium.ipfs.gateway.rpc.Multipart.Part;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multibase;
import network.mycelium.support.http.HttpException;
import network.mycelium.support.http.HttpRequest;
import network.mycelium.support.http.Query;

/// One command that somebody gave, and its answer: any number of values, or one stream of bytes. For one thread.
public final class Call {
    /// Arguments may come as a file with one on each line.
    private static final int MAX_ARGUMENTS = 1 << 20;
    /// Values that follow each other faster are sent together.
    private static final Duration TOGETHER = Duration.ofMillis(50);

    private static final Pattern TIME = Pattern.compile("(\\d{1,9}(?:\\.\\d{1,9})?)(h|ms|m|s|us|µs|ns)");

    private final HttpRequest request;
    private final Options options;
    private final Names names;
    private final Duration patience;
    private final Optional<Multibase> base;
    private final boolean upgrades;
    private Optional<DeferredOutput> bytes = Optional.empty();
    private Optional<OutputStream> out = Optional.empty();
    private long flushed;
    private Optional<List<String>> arguments = Optional.empty();

    Call(HttpRequest request, Options options, Names names, Duration patience) throws HttpException {
        this.options = options;
        this.names = names;
        this.request = request;
        this.patience = patience(options.query(), patience);
        this.base = base(options.query());
        this.upgrades = options.query().flag("upgrade-cidv0-in-output", base.isPresent());
    }

    private static Duration patience(Query query, Duration otherwise) throws HttpException {
        if (query.flag("offline", false)) {
            return Duration.ZERO;
        }
        Optional<String> text = query.text("timeout");
        if (text.isEmpty()) {
            return otherwise;
        }
        Matcher parts = TIME.matcher(text.get());
        double seconds = 0;
        int end = 0;
        while (parts.find() && parts.start() == end) {
            end = parts.end();
            seconds += Double.parseDouble(parts.group(1)) * seconds(parts.group(2));
        }
        if (end < text.get().length() || seconds > Duration.ofDays(365).toSeconds()) {
            throw new HttpException(400, "timeout is a time such as 1m30s, not " + text.get());
        }
        return Duration.ofNanos((long) (seconds * 1e9));
    }

    private static double seconds(String unit) {
        return switch (unit) {
            case "h" -> 3_600;
            case "m" -> 60;
            case "s" -> 1;
            case "ms" -> 1e-3;
            case "ns" -> 1e-9;
            default -> 1e-6;
        };
    }

    private static Optional<Multibase> base(Query query) throws HttpException {
        Optional<String> name = query.text("cid-base");
        return name.isEmpty() ? Optional.empty() : Optional.of(base(name.get()));
    }

    /// A multibase by its name, such as `base36`, or by its prefix.
    static Multibase base(String name) throws HttpException {
        return Arrays.stream(Multibase.values())
                .filter(base -> base.name().replace("_", "").equalsIgnoreCase(name)
                        || base.encode(new byte[0]).equals(name))
                .findFirst()
                .orElseThrow(() -> new HttpException(400, "unknown multibase " + name));
    }

    /// By their long names.
    public Query options() {
        return options.query();
    }

    /// The timeout for a block or a name; zero for a request that is offline.
    public Duration patience() {
        return patience;
    }

    /// What the command is about. If none is in the URL, they come as a file.
    public List<String> arguments() throws IOException {
        if (arguments.isEmpty()) {
            arguments = Optional.of(readArguments());
        }
        return arguments.get();
    }

    private List<String> readArguments() throws IOException {
        List<String> given = options.arguments();
        if (!given.isEmpty()
                || request.header("Content-Type")
                        .filter(type -> type.startsWith("multipart/"))
                        .isEmpty()) {
            return given;
        }
        Optional<Part> file = files().next();
        if (file.isEmpty()) {
            return given;
        }
        byte[] lines = file.get().body().readNBytes(MAX_ARGUMENTS + 1);
        if (lines.length > MAX_ARGUMENTS) {
            throw new HttpException(400, "Arguments have %d bytes at most".formatted(MAX_ARGUMENTS));
        }
        return NameBytes.decode(lines).lines().filter(line -> !line.isBlank()).toList();
    }

    /// The same for a command that needs at least one.
    public List<String> someArguments() throws IOException {
        List<String> given = arguments();
        if (given.isEmpty()) {
            throw new HttpException(400, "an argument is required: a CID or a path");
        }
        return given;
    }

    /// The first argument, which is required.
    public String argument() throws IOException {
        return someArguments().getFirst();
    }

    /// Resolves keys and domains.
    public Names names() {
        return names;
    }

    /// Reads a path, and resolves the name at its start if it has one.
    public ContentPath path(String text) throws IOException {
        try {
            return names.path(text, patience);
        } catch (IllegalArgumentException e) {
            throw new HttpException(500, "invalid path %s: %s".formatted(text, e.getMessage()));
        }
    }

    /// The files in the body of the request.
    public Multipart files() throws HttpException {
        return new Multipart(request.header("Content-Type").orElse(""), request.body());
    }

    /// A CID in the base that was asked for.
    public String text(Cid cid) {
        if (cid.version() == 0 ? !upgrades : base.isEmpty()) {
            return cid.toString();
        }
        return base.orElse(Multibase.BASE32).encode(new Cid(1, cid.codec(), cid.hash()).bytes());
    }

    /// A step that writes to the client.
    interface Output {
        void run() throws IOException;
    }

    /// Runs it where no checked exception may pass. [Rpc] unwraps the exception.
    static void unchecked(Output output) {
        try {
            output.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Answers with one value more.
    public void emit(Ipld value) throws IOException {
        boolean isFirst = out.isEmpty();
        if (isFirst) {
            request.set("X-Chunked-Output", "1").set("Content-Type", "application/json");
            out = Optional.of(request.answer(200, -1));
        }
        OutputStream to = out.get();
        to.write(DagJson.encode(value));
        to.write('\n');
        long now = System.nanoTime();
        if (isFirst || now - flushed > TOGETHER.toNanos()) {
            to.flush();
            flushed = now;
        }
    }

    /// The same for names and values in turn, as [Json#of] takes them.
    public void emit(Object... fields) throws IOException {
        emit(Json.of(fields));
    }

    /// Whether an error can be told as one more value.
    boolean hasValues() {
        return out.isPresent();
    }

    /// Answers with bytes.
    ///
    /// @param length of what is in them, for who shows progress; negative if it is not known
    public OutputStream stream(String type, long length) {
        bytes = Optional.of(new DeferredOutput(() -> {
            request.set("X-Stream-Output", "1").set("Content-Type", type);
            if (length >= 0) {
                request.set("X-Content-Length", Long.toString(length));
            }
            return request.answer(200, -1);
        }));
        return bytes.get();
    }

    /// Answers that there is nothing to say, if nothing was said.
    void finish() throws IOException {
        if (bytes.isPresent()) {
            bytes.get().finish();
        } else if (!request.isAnswered()) {
            request.set("X-Chunked-Output", "1").set("Content-Type", "application/json");
            request.answer(200, 0);
        }
    }
}
