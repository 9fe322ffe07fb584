package network.mycelium.ipfs.gateway.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import network.mycelium.ipfs.content.ResolvedPath;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.ipld.DagPb.Link;
import network.mycelium.ipfs.core.unixfs.UnixFsReader;
import network.mycelium.ipfs.exchange.Exchange;
import network.mycelium.ipfs.gateway.blocks.HotBlocks;
import network.mycelium.ipfs.gateway.blocks.RequestBlocks;
import network.mycelium.ipfs.gateway.web.Format.Wanted;
import network.mycelium.ipfs.store.BlockStore;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.support.http.HttpException;
import network.mycelium.support.http.HttpRequest;
import network.mycelium.support.http.WebServer;

/// Answers `GET /ipfs/CID/path` (ipfs/specs: path-gateway, trustless-gateway): files and directories for browsers,
/// blocks and archives for those who check them. Names that change (`/ipns`) are not known here. Safe from any
/// thread.
public final class Gateway implements WebServer.Handler {
    private static final String INDEX = "index.html";

    private final BlockStore store;
    private final Exchange exchange;
    private final GatewaySettings settings;
    private final HotBlocks hot;

    public Gateway(BlockStore store, Exchange exchange, GatewaySettings settings) {
        this.store = store;
        this.exchange = exchange;
        this.settings = settings;
        this.hot = new HotBlocks(settings.memory());
    }

    @Override
    public void handle(HttpRequest request) throws IOException {
        // Any origin may read a CID: no response depends on the client's identity.
        request.set("Access-Control-Allow-Origin", "*");
        switch (request.method()) {
            case "GET", "HEAD" -> read(request);
            case "OPTIONS" ->
                request.set("Access-Control-Allow-Methods", "GET, HEAD, OPTIONS")
                        .set("Access-Control-Allow-Headers", "Content-Type, Range, User-Agent, X-Requested-With")
                        .answer(204, 0);
            default ->
                throw new HttpException(405, "A gateway is read from, by GET", Map.of("Allow", "GET, HEAD, OPTIONS"));
        }
    }

    private void read(HttpRequest request) throws IOException {
        List<String> names = request.names();
        if (names.size() < 2 || !names.getFirst().equals("ipfs")) {
            throw names.size() > 1 && names.getFirst().equals("ipns")
                    ? new HttpException(501, "Names that change (/ipns) are not known to this node; ask by /ipfs/CID")
                    : new HttpException(404, "Content is at /ipfs/CID and /ipfs/CID/path");
        }
        if (names.size() == 2
                && !request.path().endsWith("/")
                && request.header("Service-Worker").filter("script"::equals).isPresent()) {
            throw new HttpException(400, "A service worker may not be for more than one CID");
        }
        Cid root = root(names.get(1));
        if (wantsCached(request) && !store.has(root)) {
            throw new HttpException(412, "%s is not on this node".formatted(root));
        }
        try (var blocks = new RequestBlocks(hot, exchange, settings.patience(), settings.refused())) {
            give(new Asked(request, blocks, root, names.subList(2, names.size())));
        } catch (HttpException e) {
            throw e;
        } catch (IOException e) {
            if (request.isAnswered()) {
                throw e;
            }
            // What was found is not what it should be.
            throw new HttpException(404, e.getMessage());
        }
    }

    private static Cid root(String text) throws HttpException {
        try {
            return Cid.parse(text);
        } catch (IllegalArgumentException e) {
            throw new HttpException(400, "This is no CID: " + e.getMessage());
        }
    }

    private static boolean wantsCached(HttpRequest request) {
        return request.header("Cache-Control")
                .filter(value -> value.toLowerCase(Locale.ROOT).contains("only-if-cached"))
                .isPresent();
    }

    private void give(Asked asked) throws IOException {
        HttpRequest request = asked.request();
        Optional<Wanted> wanted = Format.of(request);
        if (wanted.filter(Wanted::byHeader).isPresent()) {
            String rest = request.rawQuery().map(query -> "&" + query).orElse("");
            request.set(
                    "Content-Location",
                    "%s?format=%s%s"
                            .formatted(request.path(), wanted.get().format().label(), rest));
        }
        if (wanted.isPresent() && wanted.get().format() == Format.CAR) {
            new CarAnswer(asked).give(wanted.get().parameters());
            return;
        }
        List<String> roots = new ArrayList<>();
        ResolvedPath found = asked.find(asked.blocks(), block -> roots.add(block.toString()));
        request.set("X-Ipfs-Path", request.path());
        request.set("X-Ipfs-Roots", String.join(",", roots));
        if (wanted.isPresent()) {
            new BlockAnswer(asked, found).give(wanted.get().format());
        } else if (found.cid().codec() == Multicodec.RAW.code()
                || found.cid().codec() == Multicodec.DAG_PB.code()
                        && found.within().isEmpty()) {
            content(asked, found.cid());
        } else {
            new BlockAnswer(asked, found).give();
        }
    }

    private void content(Asked asked, Cid cid) throws IOException {
        var reader = new UnixFsReader(asked.blocks());
        UnixFsReader.Stat stat = reader.stat(cid);
        switch (stat.type()) {
            case DIRECTORY, HAMT_SHARD -> directory(asked, reader, cid);
            case SYMLINK -> {
                byte[] target = reader.target(cid).getBytes(UTF_8);
                asked.request().set("X-Content-Type-Options", "nosniff");
                if (!asked.isKnown("\"%s\"".formatted(cid))) {
                    asked.request().answer(200, "inode/symlink", target);
                }
            }
            default -> new FileAnswer(asked, reader).give(cid, stat.size(), asked.name(), Optional.empty());
        }
    }

    private void directory(Asked asked, UnixFsReader reader, Cid cid) throws IOException {
        HttpRequest request = asked.request();
        if (!request.path().endsWith("/")) {
            // Links in its pages are relative to it. Only the last name is said, so no other host can be meant.
            String last = request.path().substring(request.path().lastIndexOf('/') + 1);
            String query = request.rawQuery().map(text -> "?" + text).orElse("");
            request.set("Location", "./%s/%s".formatted(last, query)).answer(301, 0);
            return;
        }
        Optional<Link> index = reader.find(cid, INDEX);
        if (index.isPresent()) {
            UnixFsReader.Stat stat = reader.stat(index.get().cid());
            new FileAnswer(asked, reader).give(index.get().cid(), stat.size(), INDEX, Optional.empty());
            return;
        }
        request.set("Cache-Control", "public, max-age=604800, stale-while-revalidate=2678400");
        if (asked.isUnchanged("\"DirIndex-%s_CID-%s\"".formatted(DirectoryPage.VERSION, cid))) {
            return;
        }
        List<Link> entries = reader.list(cid, settings.entries() + 1);
        boolean isCut = entries.size() > settings.entries();
        List<Link> shown = isCut ? entries.subList(0, settings.entries()) : entries;
        request.set("Content-Security-Policy", DirectoryPage.POLICY);
        request.answer(
                200, "text/html; charset=utf-8", DirectoryPage.of(asked.root(), asked.names(), cid, shown, isCut));
    }

    /// Bytes of small blocks in memory.
    public long memory() {
        return hot.size();
    }

    /// A block as its codec has it.
    static String type(Block block) {
        return switch (Multicodec.of(block.cid().codec()).orElse(Multicodec.RAW)) {
            case DAG_JSON -> Format.DAG_JSON.type();
            case DAG_CBOR -> Format.DAG_CBOR.type();
            case JSON -> Format.JSON.type();
            default -> Format.RAW.type();
        };
    }
}
