package network.mycelium.repository.provider.index;

import java.net.URI;
import java.util.List;
import java.util.regex.Pattern;

/// A parsed index.
///
/// @param sequence the document's `increment`
public record IndexDocument(String name, long sequence, List<IndexedResource> resources, List<Referral> referrals) {
    public static final String FILE = "index.xml";
    static final String XML_NAMESPACES = "http://www.osgi.org/xmlns/repository/";
    static final String XML_NAMESPACE = XML_NAMESPACES + "v1.0.0";
    static final String BUNDLE_MIME = "application/vnd.osgi.bundle";
    /// Capability that carries a publisher's signature over one bundle.
    public static final String SIGNATURE_NAMESPACE = "mycelium.signature";
    /// Capability of a bundle that is the root of a component.
    public static final String COMPONENT_NAMESPACE = "mycelium.component";
    /// Attribute of a content: the SHA-256 and size of each chunk of it, as `digest:size`, divided by spaces.
    public static final String CHUNKS = "mycelium.chunks";
    /// Capability that lists one delta from an earlier version.
    static final String DELTA_NAMESPACE = "mycelium.delta";
    /// Content capability of OSGi Compendium 132.
    public static final String CONTENT_NAMESPACE = "osgi.content";

    private static final Pattern SYMBOLIC_NAME = Pattern.compile("[A-Za-z0-9_-]+(\\.[A-Za-z0-9_-]+)*");

    /// Another index that belongs to this one.
    ///
    /// @param depth 1 for that index alone, 2 with those that it refers to, and so on
    public record Referral(URI url, int depth) {}

    public IndexDocument(String name, long sequence, List<IndexedResource> resources) {
        this(name, sequence, resources, List.of());
    }

    /// Whether an index can list a bundle of this name, which also names its file.
    public static boolean isSymbolicName(String name) {
        return name.length() <= 255 && SYMBOLIC_NAME.matcher(name).matches();
    }

    /// The index file of a location, which is a directory if it ends in a slash.
    public static URI fileOf(URI location) {
        return location.toString().endsWith("/") ? location.resolve(FILE) : location;
    }
}
