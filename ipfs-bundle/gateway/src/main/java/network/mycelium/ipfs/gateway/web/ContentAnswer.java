package network.mycelium.ipfs.gateway.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import network.mycelium.ipfs.content.NotThereException;
import network.mycelium.ipfs.core.ipld.DagPb.Link;
import network.mycelium.ipfs.core.ipld.NameBytes;
import network.mycelium.ipfs.core.unixfs.UnixFs.Type;
import network.mycelium.ipfs.core.unixfs.UnixFsReader;
import network.mycelium.ipfs.gateway.web.Redirects.Match;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.support.http.HttpException;
import network.mycelium.support.http.HttpRequest;

/// UnixFS content for a browser: a file, a directory, or what a site's `_redirects` puts in place of a missing path.
final class ContentAnswer {
    private static final String INDEX = "index.html";

    private final Asked asked;
    private final HttpRequest request;
    private final UnixFsReader reader;

    ContentAnswer(Asked asked) {
        this.asked = asked;
        this.request = asked.request();
        this.reader = new UnixFsReader(asked.blocks());
    }

    /// @param entries the most that a directory's page shows
    void give(Cid cid, int entries) throws IOException {
        UnixFsReader.Stat stat = reader.stat(cid);
        switch (stat.type()) {
            case DIRECTORY, HAMT_SHARD -> directory(cid, entries);
            case SYMLINK -> {
                request.set("X-Content-Type-Options", "nosniff");
                asked.offer(false, asked.name());
                asked.send("\"%s\"".formatted(cid), "inode/symlink", NameBytes.encode(reader.target(cid)));
            }
            default -> new FileAnswer(asked, reader).give(cid, cid, asked.name(), Optional.empty());
        }
    }

    private void directory(Cid cid, int most) throws IOException {
        String url = asked.route().url();
        if (!url.endsWith("/")) {
            request.set("Location", url + "/" + Urls.query(request)).answer(301, 0);
            return;
        }
        Optional<Cid> index = index(cid);
        if (index.isPresent()) {
            new FileAnswer(asked, reader).give(index.get(), cid, INDEX, Optional.empty());
            return;
        }
        asked.offer(false, INDEX);
        if (asked.isKnownPage("\"DirIndex-%s_CID-%s\"".formatted(DirectoryPage.VERSION, cid))) {
            return;
        }
        List<Link> entries = reader.list(cid, most + 1);
        boolean isCut = entries.size() > most;
        List<Link> shown = isCut ? entries.subList(0, most) : entries;
        asked.page(DirectoryPage.of(asked.route().base(), asked.route().names(), cid, shown, isCut));
    }

    private Optional<Cid> index(Cid directory) throws IOException {
        Optional<Cid> index = reader.find(directory, INDEX).map(Link::cid);
        return index.isPresent() && reader.stat(index.get()).type() == Type.FILE ? index : Optional.empty();
    }

    /// Answers for a path that does not exist.
    ///
    /// @return false if the site has no rule for it
    boolean giveByRules() throws IOException {
        Optional<Cid> file = find(List.of(Redirects.FILE));
        if (file.isEmpty()) {
            return false;
        }
        Optional<Match> match = match(file.get());
        if (match.isEmpty()) {
            return false;
        }
        if (match.get().isRedirect()) {
            asked.allowCaching();
            request.set("Location", match.get().location(request.rawQuery().map(Urls::ofRequest)))
                    .answer(match.get().status(), 0);
        } else {
            rewrite(match.get());
        }
        return true;
    }

    private Optional<Match> match(Cid file) throws IOException {
        try {
            var text = new ByteArrayOutputStream();
            reader.read(file, 0, Redirects.MAX_BYTES + 1L, text);
            if (text.size() > Redirects.MAX_BYTES) {
                throw new IllegalArgumentException(
                        "redirects file size cannot exceed %d bytes".formatted(Redirects.MAX_BYTES));
            }
            return new Redirects(text.toString(UTF_8)).match(asked.route().names());
        } catch (IOException | IllegalArgumentException e) {
            throw new HttpException(500, "could not parse _redirects: " + e.getMessage());
        }
    }

    private void rewrite(Match match) throws IOException {
        List<String> names = Route.names(match.to().split("[?#]", 2)[0]);
        Optional<Cid> target = find(names);
        boolean isDirectory = target.isPresent() && reader.isDirectory(target.get());
        Cid file = (isDirectory ? index(target.get()) : target)
                .orElseThrow(() ->
                        new HttpException(404, "_redirects leads to %s, which does not exist".formatted(match.to())));
        String name = isDirectory || names.isEmpty() ? INDEX : names.getLast();
        if (match.status() == 200) {
            new FileAnswer(asked, reader).give(file, file, name, Optional.empty());
        } else {
            new FileAnswer(asked, reader).giveAsError(match.status(), file, name);
        }
    }

    private Optional<Cid> find(List<String> names) throws IOException {
        try {
            return Optional.of(asked.find(names, asked.blocks(), block -> {}).cid());
        } catch (NotThereException e) {
            return Optional.empty();
        }
    }
}
