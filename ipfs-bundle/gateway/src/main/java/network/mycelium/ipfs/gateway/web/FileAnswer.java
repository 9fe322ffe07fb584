package network.mycelium.ipfs.gateway.web;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Optional;
import network.mycelium.ipfs.core.unixfs.FileContent;
import network.mycelium.ipfs.core.unixfs.FileContent.Part;
import network.mycelium.ipfs.core.unixfs.UnixFsReader;
import network.mycelium.ipfs.gateway.blocks.DeferredOutput;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.support.http.HttpException;

/// A file, or a part of it, for a browser.
record FileAnswer(Asked asked, UnixFsReader reader) {
    /// @param version for the Etag: the file, or the directory whose index it is
    /// @param name by which its type is found
    /// @param type if it is known
    void give(Cid file, Cid version, String name, Optional<String> type) throws IOException {
        long size = reader.stat(file).size();
        String tag = "\"%s\"".formatted(version);
        if (asked.isKnown(tag)) {
            return;
        }
        asked.offer(false, name);
        Optional<ByteRange> part = asked.range(tag, size);
        asked.request().set("Content-Type", type.isPresent() ? type.get() : type(file, name, part));
        send(file, part.orElse(new ByteRange(0, size)), () -> asked.begin(part, size));
    }

    /// A site's own error page.
    void giveAsError(int status, Cid file, String name) throws IOException {
        long size = reader.stat(file).size();
        asked.allowCaching();
        asked.request().set("Etag", "\"%s\"".formatted(file)).set("Content-Type", type(file, name, Optional.empty()));
        send(file, new ByteRange(0, size), () -> asked.request().answer(status, size));
    }

    private void send(Cid file, ByteRange range, DeferredOutput.Start start) throws IOException {
        var out = new DeferredOutput(start);
        if (!asked.request().isHead()) {
            reader.read(file, range.from(), range.to(), out);
        }
        out.finish();
    }

    private String type(Cid file, String name, Optional<ByteRange> part) throws IOException {
        if (MediaTypes.isKnown(name)) {
            return MediaTypes.of(name, new byte[0]);
        }
        try {
            return MediaTypes.of(
                    name,
                    head(
                            file,
                            part.map(ByteRange::to)
                                    .filter(to -> part.get().from() == 0)
                                    .orElse(Long.MAX_VALUE)));
        } catch (HttpException e) {
            // A later range does not need the file's first block.
            if (e.status() == 410 || part.filter(range -> range.from() > 0).isEmpty()) {
                throw e;
            }
            return MediaTypes.UNKNOWN;
        }
    }

    /// The first bytes, for sniffing. Beyond the first leaf, only those before `needed` are read.
    byte[] head(Cid file, long needed) throws IOException {
        var head = new ByteArrayOutputStream();
        FileContent content = reader.open(file, 0, MediaTypes.HEAD);
        for (Optional<Part> next; head.size() < needed && (next = content.next()).isPresent(); ) {
            next.get().writeTo(head);
        }
        return head.toByteArray();
    }
}
