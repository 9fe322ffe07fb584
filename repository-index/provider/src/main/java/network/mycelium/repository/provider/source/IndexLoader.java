package network.mycelium.repository.provider.source;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryException.Kind;
import network.mycelium.repository.provider.compat.DetachedSignature;
import network.mycelium.repository.provider.index.BundleInspector;
import network.mycelium.repository.provider.index.IndexDocument;
import network.mycelium.repository.provider.index.IndexDocument.Referral;
import network.mycelium.repository.provider.index.IndexLimits;
import network.mycelium.repository.provider.index.IndexReader;
import network.mycelium.repository.provider.index.IndexWriter;
import network.mycelium.repository.provider.index.IndexedResource;

/// Downloads index documents: finds the file in a directory, decompresses it, and follows referrals.
public final class IndexLoader {
    /// The most documents that the referrals of one index may lead to.
    private static final int MAX_DOCUMENTS = 256;

    private final UrlReader reader;

    public IndexLoader(UrlReader reader) {
        this.reader = reader;
    }

    /// One document, decompressed.
    ///
    /// @param location a file, or with a trailing slash a directory that holds `index.xml` or `index.xml.gz`
    public byte[] read(URI location) throws IOException {
        URI file = IndexDocument.fileOf(location);
        try {
            return readFile(file);
        } catch (NoSuchFileException missing) {
            if (file.equals(location)) {
                throw missing;
            }
            try {
                return readFile(URI.create(file + ".gz"));
            } catch (NoSuchFileException _) {
                throw missing;
            }
        }
    }

    /// As [#read], with the signature of an index of format 1 attached.
    public byte[] readSigned(URI location) throws IOException {
        URI signature = URI.create(IndexDocument.fileOf(location) + DetachedSignature.SUFFIX);
        return DetachedSignature.attach(read(location), () -> reader.open(signature));
    }

    private byte[] readFile(URI file) throws IOException {
        byte[] bytes;
        try (InputStream in = reader.open(file)) {
            bytes = BundleInspector.readBounded(in, IndexLimits.INDEX_BYTES, file.toString());
        }
        if (bytes.length < 2 || bytes[0] != (byte) 0x1f || bytes[1] != (byte) 0x8b) {
            return bytes;
        }
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
            return BundleInspector.readBounded(in, IndexLimits.INDEX_BYTES, file + ", decompressed,");
        }
    }

    /// An unsigned index and all that it refers to (Compendium 132.5.2) as one document, so that a node's copy
    /// of it is complete. A signed index does not come here: its signature says nothing about other documents.
    public byte[] withReferrals(URI location, byte[] document) throws IOException, RepositoryException {
        // Saves parsing an unchanged index at each start. Zero bytes are those of UTF-16.
        if (!new String(document, StandardCharsets.ISO_8859_1).replace("\0", "").contains("referral")) {
            return document;
        }
        IndexDocument top = IndexReader.read(location, document, Optional.empty());
        if (top.referrals().isEmpty()) {
            return document;
        }
        Map<String, IndexedResource> byDigest = new LinkedHashMap<>();
        Map<URI, IndexDocument> documents = new HashMap<>(Map.of(IndexDocument.fileOf(location), top));
        // A document that is reached again with more depth left is expanded again; a cycle never has more.
        Map<URI, Integer> deepest = new HashMap<>();
        long bytes = document.length;
        var queue = new ArrayDeque<>(List.of(new Referral(location, Integer.MAX_VALUE)));
        for (Referral next; (next = queue.poll()) != null; ) {
            URI file = IndexDocument.fileOf(next.url());
            if (next.depth() <= deepest.getOrDefault(file, 0)) {
                continue;
            }
            deepest.put(file, next.depth());
            if (!documents.containsKey(file)) {
                byte[] referred = read(next.url());
                bytes += referred.length;
                if (documents.size() == MAX_DOCUMENTS || bytes > IndexLimits.INDEX_BYTES) {
                    throw refused(
                            location,
                            "its referrals lead to more than %d documents or %d bytes"
                                    .formatted(MAX_DOCUMENTS, IndexLimits.INDEX_BYTES));
                }
                documents.put(file, IndexReader.read(file, referred, Optional.empty()));
            }
            IndexDocument index = documents.get(file);
            index.resources().forEach(r -> byDigest.putIfAbsent(r.ref().sha256(), r));
            for (Referral referral : next.depth() > 1 ? index.referrals() : List.<Referral>of()) {
                checkScheme(file, referral.url());
                queue.add(new Referral(referral.url(), Math.min(referral.depth(), next.depth() - 1)));
            }
        }
        return IndexWriter.write(top.name(), top.sequence(), List.copyOf(byDigest.values()));
    }

    /// A web server must not make a node read its own disk, or leave TLS.
    private static void checkScheme(URI from, URI to) throws RepositoryException {
        if (!from.getScheme().equals("file")
                && !List.of("https", from.getScheme()).contains(to.getScheme())) {
            throw refused(from, "it refers to " + to + ", but may only refer to https and to its own scheme");
        }
    }

    private static RepositoryException refused(URI index, String why) {
        return new RepositoryException(Kind.INVALID, "The index at %s is refused: %s.".formatted(index, why));
    }
}
