package network.mycelium.ipfs.gateway.web;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.ipfs.content.Reading;
import network.mycelium.ipfs.content.ResolvedPath;
import network.mycelium.ipfs.core.unixfs.UnixFs;
import network.mycelium.ipfs.core.unixfs.UnixFsReader;
import network.mycelium.ipfs.gateway.blocks.DeferredOutput;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.support.http.HttpException;

/// One block as it is, never converted to another codec (IPIP-0524), or a tree as a tar archive.
record BlockAnswer(Asked asked, ResolvedPath found) {
    static boolean isUnixFs(Cid cid) {
        return cid.codec() == Multicodec.RAW.code() || cid.codec() == Multicodec.DAG_PB.code();
    }

    /// What was asked for without a format, and is neither file nor directory.
    void give() throws IOException {
        requireWhole();
        Format own = Stream.of(Format.DAG_JSON, Format.DAG_CBOR, Format.JSON, Format.CBOR)
                .filter(format -> format.fits(found.cid()))
                .findFirst()
                .orElse(Format.RAW);
        boolean hasPage = own == Format.DAG_JSON || own == Format.DAG_CBOR;
        if (hasPage
                && Format.acceptsHtml(asked.request())
                && !asked.request().query().flag("download", false)) {
            page(own);
        } else {
            send(own);
        }
    }

    void give(Format format) throws IOException {
        requireWhole();
        Cid cid = found.cid();
        if (format == Format.TAR) {
            tar();
        } else if (format.fits(cid)) {
            send(format);
        } else if (format == Format.JSON && isJsonFile(cid)) {
            files().give(cid, cid, asked.name(), Optional.of(Format.JSON.type()));
        } else {
            throw new HttpException(
                    406,
                    "%s is not %s. Fetch its block with ?format=raw, and convert it yourself"
                            .formatted(cid, format.label()));
        }
    }

    private FileAnswer files() {
        return new FileAnswer(asked, new UnixFsReader(asked.blocks()));
    }

    private boolean isJsonFile(Cid cid) throws IOException {
        return isUnixFs(cid)
                && files().reader().stat(cid).type() == UnixFs.Type.FILE
                && MediaTypes.isJson(files().head(cid, Long.MAX_VALUE));
    }

    private void requireWhole() throws HttpException {
        if (!found.within().isEmpty()) {
            throw new HttpException(
                    501,
                    "%s is a part of a block, which a gateway does not serve; fetch /ipfs/%s"
                            .formatted(String.join("/", found.within()), found.cid()));
        }
    }

    private void page(Format format) throws IOException {
        String url = asked.route().url();
        if (!url.endsWith("/")) {
            asked.request()
                    .set("Location", url + "/" + Urls.query(asked.request()))
                    .answer(301, 0);
            return;
        }
        int size = asked.blocks().get(found.cid()).data().length;
        if (!asked.isKnownPage("\"DagIndex-%s_CID-%s\"".formatted(DirectoryPage.VERSION, found.cid()))) {
            asked.page(DirectoryPage.ofBlock(found.cid(), format, size));
        }
    }

    /// The archive has one top-level entry, named like the end of the path.
    private void tar() throws IOException {
        Cid cid = found.cid();
        if (!isUnixFs(cid)) {
            throw new HttpException(406, "%s is neither a file nor a directory".formatted(cid));
        }
        var reading = new Reading(asked.blocks(), () -> {});
        String name = asked.lastName().matches("\\.{0,2}") ? cid.toString() : asked.lastName();
        reading.stat(cid);
        asked.request().set("Content-Type", Format.TAR.type()).set("X-Content-Type-Options", "nosniff");
        asked.disposition(true, name + ".tar");
        if (!asked.isKnown("W/\"%s.x-tar\"".formatted(cid))) {
            var out = new BufferedOutputStream(
                    new DeferredOutput(() -> asked.request().answer(200, -1)), 32 << 10);
            if (!asked.request().isHead()) {
                reading.writeTar(cid, name, out);
            }
            out.flush();
        }
    }

    private void send(Format format) throws IOException {
        byte[] data = asked.blocks().get(found.cid()).data();
        String suffix = format == Format.RAW ? "bin" : format.label().replace("dag-", "");
        asked.request().set("X-Content-Type-Options", "nosniff");
        asked.disposition(!suffix.equals("json"), found.cid() + "." + suffix);
        asked.send("\"%s.%s\"".formatted(found.cid(), format.label()), format.type(), data);
    }
}
