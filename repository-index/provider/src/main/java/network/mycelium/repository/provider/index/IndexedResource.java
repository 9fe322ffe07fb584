package network.mycelium.repository.provider.index;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import network.mycelium.repository.BundleDelta;
import network.mycelium.repository.BundleRef;
import org.apache.felix.utils.resource.CapabilityImpl;
import org.apache.felix.utils.resource.ResourceImpl;
import org.osgi.framework.Version;
import org.osgi.resource.Capability;

/// A bundle of an index, with its capabilities and requirements. Identity is by object: the resolver puts
/// resources into many hash maps, and the indexes hold each bundle once.
public final class IndexedResource extends ResourceImpl {
    /// By name, then newest first.
    public static final Comparator<IndexedResource> ORDER = Comparator.comparing(
                    (IndexedResource r) -> r.ref().symbolicName())
            .thenComparing(IndexedResource::version, Comparator.reverseOrder())
            .thenComparing(r -> r.ref().sha256());

    private BundleRef ref;
    private Version version;
    private String component;

    public BundleRef ref() {
        return ref;
    }

    public void ref(BundleRef value) {
        ref = value;
        version = value == null ? null : Version.parseVersion(value.version());
    }

    /// Adds the capability `osgi.content` that describes [#ref].
    public void addContent(String url) {
        Map<String, Object> content = new HashMap<>();
        content.put(IndexDocument.CONTENT_NAMESPACE, ref.sha256());
        content.put("url", url);
        content.put("size", ref.size());
        content.put("mime", IndexDocument.BUNDLE_MIME);
        if (!ref.chunks().isEmpty()) {
            content.put(
                    IndexDocument.CHUNKS,
                    ref.chunks().stream()
                            .map(chunk -> chunk.sha256() + ":" + chunk.size())
                            .collect(Collectors.joining(" ")));
        }
        addCapability(new CapabilityImpl(this, IndexDocument.CONTENT_NAMESPACE, Map.of(), content));
    }

    /// Lists a delta that leads to this bundle from the one with the digest `base`.
    public BundleDelta addDelta(String base, String sha256, long size) {
        var capability = new CapabilityImpl(
                this,
                IndexDocument.DELTA_NAMESPACE,
                Map.of(),
                Map.of(IndexDocument.DELTA_NAMESPACE, sha256, "base", base, "size", size));
        addCapability(capability);
        return new BundleDelta(base, sha256, size, ref.location().resolve(deltaFile(sha256)));
    }

    /// The deltas that lead to this bundle. One that is malformed, or not smaller than the bundle, is left out.
    public List<BundleDelta> deltas() {
        List<BundleDelta> deltas = new ArrayList<>();
        for (Capability capability : getCapabilities(IndexDocument.DELTA_NAMESPACE)) {
            Map<String, Object> listed = capability.getAttributes();
            if (ref.publisher().isPresent()
                    && listed.get(IndexDocument.DELTA_NAMESPACE) instanceof String sha256
                    && listed.get("base") instanceof String base
                    && listed.get("size") instanceof Long size
                    && (sha256 + " " + base).matches("[0-9a-f]{64} [0-9a-f]{64}")
                    && size > 0
                    && size < ref.size()) {
                deltas.add(new BundleDelta(base, sha256, size, ref.location().resolve(deltaFile(sha256))));
            }
        }
        return deltas;
    }

    /// The name of a delta's file, which lies beside its bundle.
    public static String deltaFile(String sha256) {
        return sha256 + ".delta";
    }

    private Version version() {
        return version;
    }

    /// Name of the component whose root it is, if it is one.
    public Optional<String> component() {
        if (component == null) {
            component = getCapabilities(IndexDocument.COMPONENT_NAMESPACE).stream()
                    .map(c -> String.valueOf(c.getAttributes().get(IndexDocument.COMPONENT_NAMESPACE)))
                    .findFirst()
                    .orElse("");
        }
        return Optional.of(component).filter(name -> !name.isEmpty());
    }

    /// The values of the attribute that is named like the namespace. There can be several: the system bundle has two
    /// symbolic names.
    public static List<String> names(Capability capability) {
        return strings(capability.getAttributes().get(capability.getNamespace()));
    }

    /// The texts in the value of an attribute.
    public static List<String> strings(Object value) {
        return switch (value) {
            case String one -> List.of(one);
            case String[] several -> List.of(several);
            case Collection<?> several -> several.stream().map(String::valueOf).toList();
            case null, default -> List.of();
        };
    }

    @Override
    public boolean equals(Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(this);
    }

    @Override
    public String toString() {
        return ref == null ? "(unread)" : ref.id();
    }
}
