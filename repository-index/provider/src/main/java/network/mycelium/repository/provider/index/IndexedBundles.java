package network.mycelium.repository.provider.index;

import java.lang.System.Logger.Level;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.BundleRef.Chunk;
import org.apache.felix.utils.resource.CapabilityImpl;
import org.apache.felix.utils.resource.RequirementImpl;
import org.osgi.framework.Version;
import org.osgi.framework.namespace.IdentityNamespace;
import org.osgi.resource.Capability;
import org.osgi.resource.Requirement;

/// Collects the bundles among the resources of one index. A signed index was written by `repo publish` and is read
/// strictly; an unsigned one may hold all that Compendium 132 allows. Invalid input throws an
/// [IllegalArgumentException].
final class IndexedBundles {
    private static final Pattern SHA256 = Pattern.compile("[0-9a-f]{64}");
    private static final Pattern CHUNK = Pattern.compile("([0-9a-f]{64}):([0-9]{1,7})");
    private static final Set<String> JAR_TYPES =
            Set.of(IndexDocument.BUNDLE_MIME, "application/java-archive", "application/x-java-archive");

    /// bnd lists a multi-release jar as the bundle and a synthetic resource `NAME__RELEASE` for each Java release,
    /// which holds that release's additional requirements. This namespace links them.
    private static final String MULTI_RELEASE = "bnd.multirelease";

    private final URI index;
    private final Optional<String> publisher;
    private final List<IndexedResource> bundles = new ArrayList<>();
    private final Set<String> seen = new HashSet<>();
    /// Synthetic resources by the id of their bundle, then by Java release.
    private final Map<String, TreeMap<Integer, IndexedResource>> releases = new HashMap<>();

    IndexedBundles(URI index, Optional<String> publisher) {
        this.index = index;
        this.publisher = publisher;
    }

    boolean isSigned() {
        return publisher.isPresent();
    }

    void add(IndexedResource resource) {
        if (!isSigned()
                && resource.getCapabilities(IdentityNamespace.IDENTITY_NAMESPACE)
                        .isEmpty()) {
            // bnd lists plain jars and other files by their content alone.
            return;
        }
        Map<String, Object> identity = only(resource, IdentityNamespace.IDENTITY_NAMESPACE);
        String name = String.valueOf(identity.get(IdentityNamespace.IDENTITY_NAMESPACE));
        Version version = Version.parseVersion(String.valueOf(identity.getOrDefault("version", "0")));
        switch (String.valueOf(identity.getOrDefault("type", IdentityNamespace.TYPE_BUNDLE))) {
            case IdentityNamespace.TYPE_BUNDLE, IdentityNamespace.TYPE_FRAGMENT ->
                addBundle(resource, name, version, String.valueOf(identity.getOrDefault("license", "")));
            default -> {
                int split = name.lastIndexOf("__");
                if (split > 0 && !resource.getCapabilities(MULTI_RELEASE).isEmpty()) {
                    releases.computeIfAbsent(name.substring(0, split) + " " + version, _ -> new TreeMap<>())
                            .put(Integer.valueOf(name.substring(split + 2)), resource);
                }
            }
        }
    }

    private void addBundle(IndexedResource resource, String name, Version version, String license) {
        if (!IndexDocument.isSymbolicName(name)) {
            throw new IllegalArgumentException("a bundle has no proper symbolic name");
        }
        Map<String, Object> content = content(resource, name);
        String sha256 =
                String.valueOf(content.get(IndexDocument.CONTENT_NAMESPACE)).toLowerCase(Locale.ROOT);
        if (!SHA256.matcher(sha256).matches()) {
            throw new IllegalArgumentException(name + " has no SHA-256 digest");
        }
        String length = String.valueOf(content.get("size")).strip();
        long size = length.matches("[0-9]{1,18}") ? Long.parseLong(length) : 0;
        if (size == 0 || (size > IndexLimits.BUNDLE_BYTES && isSigned())) {
            throw new IllegalArgumentException(name + " has no size between 1 and " + IndexLimits.BUNDLE_BYTES);
        }
        if (size > IndexLimits.BUNDLE_BYTES) {
            System.getLogger(IndexedBundles.class.getName())
                    .log(
                            Level.WARNING,
                            "%s %s of %s is skipped: it is larger than %d bytes"
                                    .formatted(name, version, index, IndexLimits.BUNDLE_BYTES));
            return;
        }
        if (isSigned() && !seen.add(name + " " + version)) {
            throw new IllegalArgumentException(name + " " + version + " is listed twice");
        }
        if (!seen.add(sha256) && !isSigned()) {
            return;
        }
        resource.ref(new BundleRef(
                name,
                version.toString(),
                sha256,
                size,
                location(content),
                publisher,
                isSigned() ? signature(resource, name) : "",
                license,
                chunks(name, size, content.get(IndexDocument.CHUNKS))));
        bundles.add(resource);
    }

    /// The first of a bundle's contents that this node may download, a jar if there is one.
    private Map<String, Object> content(IndexedResource resource, String name) {
        List<Map<String, Object>> all = resource.getCapabilities(IndexDocument.CONTENT_NAMESPACE).stream()
                .map(Capability::getAttributes)
                .filter(content -> content.containsKey("url"))
                .toList();
        if (all.isEmpty()) {
            throw new IllegalArgumentException(name + " has no capability osgi.content with a url");
        }
        List<Map<String, Object>> allowed =
                all.stream().filter(content -> isAllowed(location(content))).toList();
        if (allowed.isEmpty()) {
            throw new IllegalArgumentException(name + " lies outside the repository, at " + location(all.getFirst()));
        }
        return allowed.stream()
                .filter(content -> JAR_TYPES.contains(String.valueOf(content.get("mime"))))
                .findFirst()
                .orElse(allowed.getFirst());
    }

    private URI location(Map<String, Object> content) {
        return resolve(index, String.valueOf(content.get("url")));
    }

    static URI resolve(URI document, String url) {
        return document.resolve(URI.create(url.strip().replace(" ", "%20"))).normalize();
    }

    /// An index on a web server never names a local file. A signed one keeps its files in its own directory,
    /// because archives are unpacked to these paths.
    private boolean isAllowed(URI uri) {
        if (uri.getScheme() == null || uri.getPath() == null) {
            return false;
        }
        return switch (uri.getScheme()) {
            case "https" -> true;
            case "http" -> !isSigned() || index.getScheme().equals("http");
            case "file" ->
                index.getScheme().equals("file")
                        && Objects.equals(uri.getAuthority(), index.getAuthority())
                        && (!isSigned()
                                || (uri.getPath().startsWith(index.resolve(".").getPath())
                                        && !uri.getPath().contains("..")));
            default -> false;
        };
    }

    private static List<Chunk> chunks(String name, long size, Object attribute) {
        if (attribute == null) {
            return List.of();
        }
        List<Chunk> chunks = new ArrayList<>();
        long sum = 0;
        for (String text : attribute.toString().split(" ")) {
            Matcher chunk = CHUNK.matcher(text);
            if (!chunk.matches()) {
                throw new IllegalArgumentException(name + " has a chunk that is not named as digest:size");
            }
            chunks.add(new Chunk(chunk.group(1), Integer.parseInt(chunk.group(2))));
            sum += chunks.getLast().size();
        }
        if (sum != size || chunks.stream().anyMatch(c -> c.size() < 1 || c.size() > BundleRef.MAX_CHUNK)) {
            throw new IllegalArgumentException(name + " has chunks that do not fit its size");
        }
        return List.copyOf(chunks);
    }

    private static Map<String, Object> only(IndexedResource resource, String namespace) {
        List<Capability> all = resource.getCapabilities(namespace);
        if (all.size() != 1) {
            throw new IllegalArgumentException(
                    "a bundle needs exactly one capability " + namespace + ", not " + all.size());
        }
        return all.getFirst().getAttributes();
    }

    private String signature(IndexedResource resource, String name) {
        Map<String, Object> attributes = only(resource, IndexDocument.SIGNATURE_NAMESPACE);
        if (!publisher.orElseThrow().equals(attributes.get("publisher"))) {
            throw new IllegalArgumentException(name + " is signed by another key than the index");
        }
        return String.valueOf(attributes.get("signature"));
    }

    List<IndexedResource> all() {
        return isSigned()
                ? List.copyOf(bundles)
                : bundles.stream().map(this::normalized).toList();
    }

    /// The bundle with the requirements that it has on this Java release, and with one content at an absolute
    /// URL, so that it can be written into another index.
    private IndexedResource normalized(IndexedResource listed) {
        BundleRef ref = listed.ref();
        var resource = new IndexedResource();
        resource.ref(ref);
        for (Capability c : listed.getCapabilities(null)) {
            if (!c.getNamespace().equals(IndexDocument.CONTENT_NAMESPACE)) {
                resource.addCapability(
                        new CapabilityImpl(resource, c.getNamespace(), c.getDirectives(), c.getAttributes()));
            }
        }
        resource.addContent(ref.location().toString());
        List<Requirement> requirements = new ArrayList<>(listed.getRequirements(null));
        var byRelease = releases.get(ref.id());
        if (byRelease != null) {
            // Where all releases are newer than this Java, the oldest tells what is missing.
            var release = Objects.requireNonNullElse(
                    byRelease.floorEntry(Runtime.version().feature()), byRelease.firstEntry());
            requirements.addAll(release.getValue().getRequirements(null));
        }
        for (Requirement r : requirements) {
            if (!r.getNamespace().equals(MULTI_RELEASE)) {
                resource.addRequirement(
                        new RequirementImpl(resource, r.getNamespace(), r.getDirectives(), r.getAttributes()));
            }
        }
        return resource;
    }
}
