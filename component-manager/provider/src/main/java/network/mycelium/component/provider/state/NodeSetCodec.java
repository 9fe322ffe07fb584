package network.mycelium.component.provider.state;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UTFDataFormatException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import network.mycelium.component.provider.state.NodeSet.ComponentRecord;
import network.mycelium.component.provider.state.NodeSet.Earlier;
import network.mycelium.component.provider.state.NodeSet.Rejected;
import network.mycelium.repository.BundleRef;
import org.osgi.framework.Version;

/// Bytes of a [NodeSet]; the format is in docs/formats.md. Reading accepts exactly what writing gives and bounds
/// every count by what is left to read.
public final class NodeSetCodec {
    private static final int FORMAT = 3;
    private static final int FORMAT_WITHOUT_LINKS = 2;
    static final int FORMAT_WITHOUT_REJECTED = 1;

    private NodeSetCodec() {}

    /// The content is intact and of a format that this version does not know.
    static final class UnknownFormatException extends IOException {
        private static final long serialVersionUID = 1;

        UnknownFormatException(int format) {
            super("format " + format + " of a set, where this version knows " + FORMAT);
        }
    }

    /// @throws IOException if a text is longer than the 65,535 bytes that the format has room for
    static byte[] encode(NodeSet set) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(bytes)) {
            out.writeByte(FORMAT);
            out.writeLong(set.generation());
            out.writeInt(set.components().size());
            for (ComponentRecord c : set.components().values()) {
                out.writeUTF(c.name());
                out.writeUTF(c.version());
                out.writeUTF(c.root());
                writeList(out, c.bundles());
                writeList(out, c.wishes());
                out.writeBoolean(c.pinned());
                out.writeBoolean(c.quarantined());
                out.writeUTF(c.previousVersion());
                writeList(out, c.previousBundles());
            }
            out.writeInt(set.bundles().size());
            for (BundleRef b : set.bundles().values()) {
                out.writeUTF(b.symbolicName());
                out.writeUTF(b.version());
                out.writeUTF(b.sha256());
                out.writeLong(b.size());
                out.writeUTF(b.location().toString());
                out.writeUTF(b.publisher().orElse(""));
                out.writeUTF(b.signature());
                out.writeUTF(b.licence());
            }
            out.writeInt(set.rejected().size());
            for (Rejected r : set.rejected().values()) {
                out.writeUTF(r.component());
                out.writeUTF(r.version());
                out.writeUTF(r.sha256());
                out.writeUTF(r.problem());
                out.writeLong(r.atMillis());
            }
            writeLinks(out, set.links());
            out.writeInt(set.earlier().size());
            for (var entry : set.earlier().entrySet()) {
                out.writeUTF(entry.getKey());
                out.writeUTF(entry.getValue().root());
                writeLinks(out, entry.getValue().links());
            }
        } catch (UTFDataFormatException e) {
            throw new IOException("a name, location or licence in the set is longer than 65,535 bytes", e);
        }
        return bytes.toByteArray();
    }

    private static void writeList(DataOutputStream out, List<String> list) throws IOException {
        out.writeInt(list.size());
        for (String item : list) {
            out.writeUTF(item);
        }
    }

    /// For each bundle its providers, each with the capabilities that it is used for: a digest is written once.
    private static void writeLinks(DataOutputStream out, Map<String, Set<Link>> links) throws IOException {
        out.writeInt(links.size());
        for (var bundle : new TreeMap<>(links).entrySet()) {
            Map<String, List<String>> byProvider = new TreeMap<>();
            bundle.getValue().stream()
                    .sorted(Comparator.comparing(Link::capability))
                    .forEach(link -> byProvider
                            .computeIfAbsent(link.provider(), p -> new ArrayList<>())
                            .add(link.capability()));
            out.writeUTF(bundle.getKey());
            out.writeInt(byProvider.size());
            for (var provider : byProvider.entrySet()) {
                out.writeUTF(provider.getKey());
                writeList(out, provider.getValue());
            }
        }
    }

    private static Map<String, Set<Link>> readLinks(DataInputStream in) throws IOException {
        Map<String, Set<Link>> all = new TreeMap<>();
        for (int i = count(in); i > 0; i--) {
            String bundle = in.readUTF();
            Set<Link> links = new HashSet<>();
            for (int j = count(in); j > 0; j--) {
                String provider = in.readUTF();
                readList(in).forEach(capability -> links.add(new Link(capability, provider)));
            }
            all.put(bundle, Set.copyOf(links));
        }
        return all;
    }

    static NodeSet decode(byte[] bytes) throws IOException {
        try (var in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            int format = in.readUnsignedByte();
            if (format != FORMAT && format != FORMAT_WITHOUT_LINKS && format != FORMAT_WITHOUT_REJECTED) {
                throw new UnknownFormatException(format);
            }
            long generation = in.readLong();
            Map<String, ComponentRecord> components = new TreeMap<>();
            for (int i = count(in); i > 0; i--) {
                var c = new ComponentRecord(
                        in.readUTF(),
                        in.readUTF(),
                        in.readUTF(),
                        readList(in),
                        readList(in),
                        in.readBoolean(),
                        in.readBoolean(),
                        in.readUTF(),
                        readList(in));
                Version.parseVersion(c.version());
                components.put(c.key(), c);
            }
            Map<String, BundleRef> bundles = new TreeMap<>();
            for (int i = count(in); i > 0; i--) {
                var b = new BundleRef(
                        in.readUTF(),
                        in.readUTF(),
                        in.readUTF(),
                        in.readLong(),
                        URI.create(in.readUTF()),
                        Optional.of(in.readUTF()).filter(p -> !p.isEmpty()),
                        in.readUTF(),
                        in.readUTF(),
                        // Only what is fetched is checked by chunks, and that is named by an index.
                        List.of());
                bundles.put(b.sha256(), b);
            }
            Map<String, Rejected> rejected = new TreeMap<>();
            for (int i = format == FORMAT_WITHOUT_REJECTED ? 0 : count(in); i > 0; i--) {
                var r = new Rejected(in.readUTF(), in.readUTF(), in.readUTF(), in.readUTF(), in.readLong());
                Version.parseVersion(r.version());
                rejected.put(r.sha256(), r);
            }
            Map<String, Set<Link>> links = format == FORMAT ? readLinks(in) : Map.of();
            Map<String, Earlier> earlier = new TreeMap<>();
            for (int i = format == FORMAT ? count(in) : 0; i > 0; i--) {
                earlier.put(in.readUTF(), new Earlier(in.readUTF(), readLinks(in)));
            }
            if (in.available() > 0) {
                throw new IOException("bytes after the end");
            }
            return new NodeSet(generation, components, bundles, rejected, links, earlier);
        } catch (IllegalArgumentException e) {
            throw new IOException("a location is no URI, or a version none: " + e.getMessage(), e);
        }
    }

    private static List<String> readList(DataInputStream in) throws IOException {
        int size = count(in);
        List<String> list = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            list.add(in.readUTF());
        }
        return List.copyOf(list);
    }

    /// Every item takes at least two bytes, so a larger count is a lie.
    private static int count(DataInputStream in) throws IOException {
        int count = in.readInt();
        if (count < 0 || count > in.available() / 2) {
            throw new IOException("a count of " + count + " does not fit the record");
        }
        return count;
    }
}
