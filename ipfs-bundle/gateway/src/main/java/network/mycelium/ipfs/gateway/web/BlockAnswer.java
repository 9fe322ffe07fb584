package network.mycelium.ipfs.gateway.web;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.util.Optional;
import network.mycelium.ipfs.content.Reading;
import network.mycelium.ipfs.content.ResolvedPath;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.unixfs.UnixFs;
import network.mycelium.ipfs.core.unixfs.UnixFsReader;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.support.http.HttpException;

/// One block as it is. It is never made another format of (IPIP-0524).
record BlockAnswer(Asked asked, ResolvedPath found) {
    private static final long CBOR = 0x51;

    /// What was asked for without a format, and is neither file nor directory.
    void give() throws IOException {
        if (!found.within().isEmpty()) {
            throw new HttpException(
                    404, "%s is a part of a block; ask for %s?format=raw".formatted(path(), found.cid()));
        }
        Block block = asked.blocks().get(found.cid());
        String type = Gateway.type(block);
        Format format = type.equals(Format.RAW.type()) ? Format.RAW : Format.DAG_JSON;
        send(block, type, format == Format.RAW ? "bin" : "dag", !type.endsWith("json"));
    }

    void give(Format format) throws IOException {
        switch (format) {
            case RAW -> {
                whole();
                send(asked.blocks().get(found.cid()), format.type(), "bin", true);
            }
            case DAG_JSON -> ofCodec(format, Multicodec.DAG_JSON.code());
            case DAG_CBOR -> ofCodec(format, Multicodec.DAG_CBOR.code());
            case CBOR -> ofCodec(format, CBOR);
            case JSON -> json();
            case IPNS_RECORD -> throw new HttpException(400, "Records are of names that change (/ipns), not of /ipfs");
            case TAR -> tar();
            default -> throw new IllegalStateException("%s is no single block".formatted(format));
        }
    }

    private String path() {
        return String.join("/", asked.names());
    }

    private void whole() throws HttpException {
        if (!found.within().isEmpty()) {
            throw new HttpException(404, "%s is a part of the block %s".formatted(path(), found.cid()));
        }
    }

    private void ofCodec(Format format, long codec) throws IOException {
        whole();
        if (found.cid().codec() != codec) {
            throw new HttpException(
                    406,
                    "%s is no %s. Ask for its block by format=raw, and convert that yourself"
                            .formatted(found.cid(), format.label()));
        }
        send(
                asked.blocks().get(found.cid()),
                format.type(),
                format.label(),
                !format.label().endsWith("json"));
    }

    /// A file or a directory tree. The archive has one top-level entry, named like the end of the path.
    private void tar() throws IOException {
        whole();
        Cid cid = found.cid();
        if (cid.codec() != Multicodec.RAW.code() && cid.codec() != Multicodec.DAG_PB.code()) {
            throw new HttpException(406, "%s is neither a file nor a directory".formatted(cid));
        }
        var reading = new Reading(asked.blocks(), () -> {});
        String name = asked.names().isEmpty() ? cid.toString() : asked.names().getLast();
        // What is no file is told before the answer begins.
        reading.stat(cid);
        asked.request().set("Content-Type", Format.TAR.type()).set("X-Content-Type-Options", "nosniff");
        asked.disposition(true, asked.request().query().text("filename").or(() -> Optional.of(name + ".tar")));
        if (!asked.isKnown("W/\"%s.x-tar\"".formatted(cid))) {
            var out = new BufferedOutputStream(asked.request().answer(200, -1), 32 << 10);
            if (!asked.request().isHead()) {
                reading.writeTar(cid, name, out);
                out.flush();
            }
        }
    }

    private void json() throws IOException {
        Cid cid = found.cid();
        var reader = new UnixFsReader(asked.blocks());
        if (cid.codec() == Multicodec.RAW.code() || cid.codec() == Multicodec.DAG_PB.code()) {
            UnixFsReader.Stat stat = reader.stat(cid);
            if (stat.type() == UnixFs.Type.FILE) {
                new FileAnswer(asked, reader).give(cid, stat.size(), asked.name(), Optional.of(Format.JSON.type()));
                return;
            }
        }
        ofCodec(Format.JSON, cid.codec() == Multicodec.DAG_JSON.code() ? cid.codec() : Multicodec.JSON.code());
    }

    /// @param suffix of its version and its name
    private void send(Block block, String type, String suffix, boolean attachment) throws IOException {
        asked.request().set("X-Content-Type-Options", "nosniff");
        asked.disposition(
                attachment, asked.request().query().text("filename").or(() -> Optional.of(block.cid() + "." + suffix)));
        String tag = suffix.equals("bin") ? "raw" : suffix;
        if (!asked.isKnown("\"%s.%s\"".formatted(block.cid(), tag))) {
            asked.request().answer(200, type, block.data());
        }
    }
}
