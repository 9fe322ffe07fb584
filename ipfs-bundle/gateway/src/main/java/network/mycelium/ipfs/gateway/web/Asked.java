package network.mycelium.ipfs.gateway.web;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import network.mycelium.ipfs.content.ContentPath;
import network.mycelium.ipfs.content.Reading;
import network.mycelium.ipfs.content.ResolvedPath;
import network.mycelium.ipfs.core.BlockSource;
import network.mycelium.ipfs.core.ipld.NameBytes;
import network.mycelium.ipfs.gateway.blocks.RequestBlocks;
import network.mycelium.ipfs.gateway.web.Format.Wanted;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.support.http.HttpException;
import network.mycelium.support.http.HttpRequest;

/// One request of the gateway, with the headers that all its answers share.
///
/// @param site what the route's root stands for
/// @param ttl of the route's name; empty for a CID
record Asked(HttpRequest request, RequestBlocks blocks, Route route, ContentPath site, Optional<Duration> ttl) {
    private static final String IMMUTABLE = "public, max-age=29030400, immutable";
    /// Another release may write a page differently.
    private static final String GENERATED = "public, max-age=604800, stale-while-revalidate=2678400";

    /// Follows a path from the site's root.
    ///
    /// @param source asked for the blocks on the way alone, in their order
    /// @param way told of the root, and of each block that a name leads to
    /// @throws network.mycelium.ipfs.content.NotThereException if there is no such path
    ResolvedPath find(List<String> names, BlockSource source, Consumer<Cid> way) throws IOException {
        List<String> all = new ArrayList<>(site.names());
        try {
            // On their own first, so that `..` cannot leave the site.
            all.addAll(new ContentPath(site.root(), names).names());
        } catch (IllegalArgumentException e) {
            throw new HttpException(404, e.getMessage());
        }
        return new Reading(source, () -> {}).resolve(new ContentPath(site.root(), all), way);
    }

    /// Follows the request's path, and names the block of each of its segments in `X-Ipfs-Roots`.
    ResolvedPath resolve(BlockSource source) throws IOException {
        List<String> roots = new ArrayList<>();
        ResolvedPath found = find(route.names(), source, block -> roots.add(block.toString()));
        // A name's own path is not among them.
        int skipped = Math.min(site.names().size(), roots.size() - 1);
        request.set("X-Ipfs-Roots", String.join(",", roots.subList(skipped, roots.size())));
        return found;
    }

    /// What a file is called: by the parameter `filename`, else by the path.
    String name() {
        return request.query().text("filename").orElseGet(this::lastName);
    }

    /// The last name of the path; empty for a root.
    String lastName() {
        List<String> names = route.names().isEmpty() ? site.names() : route.names();
        return names.isEmpty() ? "" : names.getLast();
    }

    /// Tells caches the URL of a format that only `Accept` asked for.
    void locate(Wanted wanted) {
        if (wanted.byHeader()) {
            var query = new StringBuilder("?format=").append(wanted.format().label());
            for (String name : List.of("version", "order", "dups")) {
                if (wanted.parameters().containsKey(name)
                        && request.query().text("car-" + name).isEmpty()) {
                    query.append("&car-%s=%s"
                            .formatted(name, NameBytes.toUrl(wanted.parameters().get(name))));
                }
            }
            request.set(
                    "Content-Location",
                    route.url() + query + Urls.query(request).replaceFirst("^\\?", "&"));
        }
    }

    void allowCaching() {
        allowCaching(IMMUTABLE);
    }

    private void allowCaching(String forCid) {
        request.set(
                "Cache-Control",
                ttl.map(left -> "public, max-age=" + left.toSeconds()).orElse(forCid));
    }

    /// Sets the version of the answer and its lifetime in caches.
    ///
    /// @return whether the client has it: then it was told so, and nothing is left to do
    boolean isKnown(String tag) throws IOException {
        allowCaching();
        return isUnchanged(tag);
    }

    /// The same for a page that the gateway generates.
    boolean isKnownPage(String tag) throws IOException {
        allowCaching(GENERATED);
        return isUnchanged(tag);
    }

    private boolean isUnchanged(String tag) throws IOException {
        request.set("Etag", tag);
        boolean known = request.header("If-None-Match")
                .filter(tags -> Arrays.stream(tags.split(","))
                        .map(one -> one.strip().replaceFirst("^W/", ""))
                        .anyMatch(one -> one.equals("*") || one.equals(tag.replaceFirst("^W/", ""))))
                .isPresent();
        if (known) {
            request.answer(304, 0);
        }
        return known;
    }

    /// Sends a generated page.
    void page(byte[] html) throws IOException {
        request.set("Content-Security-Policy", DirectoryPage.POLICY).answer(200, "text/html; charset=utf-8", html);
    }

    /// Sends `Content-Disposition` for a binary format, and whenever `download` or `filename` asks for it.
    ///
    /// @param name unless the client gave one; may be empty
    void offer(boolean isBinary, String name) throws HttpException {
        if (isBinary
                || request.query().flag("download", false)
                || request.query().text("filename").isPresent()) {
            disposition(isBinary, name);
        }
    }

    /// Says what the file is called, and whether it is to be shown or saved (RFC 6266).
    void disposition(boolean isBinary, String usual) throws HttpException {
        String name = request.query().text("filename").orElse(usual);
        String ascii = name.replaceAll("[^ -~]|[\"\\\\]", "_");
        request.set(
                "Content-Disposition",
                (isBinary || request.query().flag("download", false) ? "attachment" : "inline")
                        + (name.isEmpty() ? "" : "; filename=\"%s\"".formatted(ascii))
                        + (ascii.equals(name) ? "" : "; filename*=UTF-8''" + NameBytes.toUrl(NameBytes.display(name))));
    }

    /// The range that the client wants of this version of an answer; empty for all of it.
    Optional<ByteRange> range(String tag, long size) throws HttpException {
        request.set("Accept-Ranges", "bytes");
        Optional<String> header = request.header("Range")
                .filter(text -> request.header("If-Range").map(tag::equals).orElse(true));
        return header.isPresent() ? ByteRange.ofHeader(header.get(), size) : Optional.empty();
    }

    /// Sends bytes, or the range of them that the client wants, unless it has this version.
    void send(String tag, String type, byte[] data) throws IOException {
        if (!isKnown(tag)) {
            Optional<ByteRange> part = range(tag, data.length);
            ByteRange range = part.orElse(new ByteRange(0, data.length));
            request.set("Content-Type", type);
            begin(part, data.length).write(data, (int) range.from(), (int) range.length());
        }
    }

    /// Begins an answer with all of `size` bytes, or with a range of them.
    OutputStream begin(Optional<ByteRange> part, long size) throws IOException {
        if (part.isEmpty()) {
            return request.answer(200, size);
        }
        ByteRange range = part.get();
        return request.set("Content-Range", "bytes %d-%d/%d".formatted(range.from(), range.to() - 1, size))
                .answer(206, range.length());
    }
}
