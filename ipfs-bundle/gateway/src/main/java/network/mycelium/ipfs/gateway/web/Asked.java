package network.mycelium.ipfs.gateway.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLEncoder;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import network.mycelium.ipfs.content.ContentPath;
import network.mycelium.ipfs.content.Reading;
import network.mycelium.ipfs.content.ResolvedPath;
import network.mycelium.ipfs.core.BlockSource;
import network.mycelium.ipfs.gateway.blocks.RequestBlocks;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.support.http.HttpException;
import network.mycelium.support.http.HttpRequest;

/// One request of the gateway, with the headers that all its answers share.
///
/// @param root the CID in the path
/// @param names what follows it
record Asked(HttpRequest request, RequestBlocks blocks, Cid root, List<String> names) {
    private static final String IMMUTABLE = "public, max-age=29030400, immutable";

    /// What the path leads to.
    ///
    /// @param source asked for the blocks on the way alone, in their order
    /// @param way told of the root, and of each block that a name leads to
    /// @throws HttpException 404 if there is no such path
    ResolvedPath find(BlockSource source, Consumer<Cid> way) throws IOException {
        try {
            return new Reading(source, () -> {}).resolve(new ContentPath(root, names), way);
        } catch (HttpException e) {
            throw e;
        } catch (IOException e) {
            throw new HttpException(404, e.getMessage());
        }
    }

    /// What a file is called: by the parameter `filename`, else by the path.
    String name() {
        return request.query().text("filename").orElseGet(() -> names.isEmpty() ? "" : names.getLast());
    }

    /// Says which version of an immutable answer this is.
    ///
    /// @return whether the client has it: then it was told so, and nothing is left to do
    boolean isKnown(String tag) throws IOException {
        request.set("Cache-Control", IMMUTABLE);
        return isUnchanged(tag);
    }

    /// The same for a page that another version of this node may write otherwise.
    boolean isUnchanged(String tag) throws IOException {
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

    /// Says what the file is called, and whether it is to be shown or saved (RFC 6266).
    void disposition(boolean attachment, Optional<String> name) {
        String kind = attachment ? "attachment" : "inline";
        request.set(
                "Content-Disposition",
                name.map(text -> {
                            String ascii = text.replaceAll("[^ -~]|[\"\\\\]", "_");
                            String encoded = URLEncoder.encode(text, UTF_8).replace("+", "%20");
                            return ascii.equals(text)
                                    ? "%s; filename=\"%s\"".formatted(kind, ascii)
                                    : "%s; filename=\"%s\"; filename*=UTF-8''%s".formatted(kind, ascii, encoded);
                        })
                        .orElse(kind));
    }
}
