package network.mycelium.component.provider.state;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import network.mycelium.repository.BundleRef;
import org.osgi.framework.Version;
import org.osgi.framework.VersionRange;

/// All that runs on the node beyond its core, as the journal keeps it. Immutable.
///
/// @param generation rises with every change
/// @param components by [ComponentRecord#key]
/// @param bundles what is known of the bundles that components name, by digest
/// @param rejected root bundles that failed too often here, by digest: only force loads them again
/// @param links how each running bundle is wired, by digest; a set of format 2 has none
/// @param earlier what each update replaced, by the digest of the bundle that it brought
public record NodeSet(
        long generation,
        Map<String, ComponentRecord> components,
        Map<String, BundleRef> bundles,
        Map<String, Rejected> rejected,
        Map<String, Set<Link>> links,
        Map<String, Earlier> earlier) {
    public static final NodeSet EMPTY = new NodeSet(0, Map.of(), Map.of(), Map.of());

    /// At the bound the oldest is forgotten.
    static final int MAX_REJECTED = 100;

    private static final int MAX_PROBLEM = 1000;

    public NodeSet {
        components = Collections.unmodifiableMap(new TreeMap<>(components));
        bundles = Collections.unmodifiableMap(new TreeMap<>(bundles));
        rejected = Collections.unmodifiableMap(new TreeMap<>(rejected));
        links = Collections.unmodifiableMap(new TreeMap<>(links));
        earlier = Collections.unmodifiableMap(new TreeMap<>(earlier));
    }

    /// A set that does not say how its bundles are wired.
    public NodeSet(
            long generation,
            Map<String, ComponentRecord> components,
            Map<String, BundleRef> bundles,
            Map<String, Rejected> rejected) {
        this(generation, components, bundles, rejected, Map.of(), Map.of());
    }

    /// What a rollback restores.
    ///
    /// @param root digest of the version before the update
    /// @param links all earlier links of the bundles that it consisted of; of other bundles, those that the update
    ///     changed. A link to [Link#NONE] says that there was none.
    public record Earlier(String root, Map<String, Set<Link>> links) {
        /// The bundles that a rollback may have to install.
        public Set<String> bundles() {
            Set<String> all = new TreeSet<>(Set.of(root));
            links.values().forEach(some -> some.forEach(link -> all.add(link.provider())));
            all.remove(Link.NONE);
            return all;
        }
    }

    /// A root bundle that failed too often on this node, and how.
    ///
    /// @param atMillis since the epoch
    public record Rejected(String component, String version, String sha256, String problem, long atMillis) {
        public boolean matches(ComponentSpec spec) {
            return component.equals(spec.name()) && spec.range().includes(Version.parseVersion(version));
        }
    }

    /// A loaded component.
    ///
    /// @param root digest of the bundle that provides it
    /// @param bundles digests of all its bundles, the root's too, in the order of their start; none in quarantine
    /// @param wishes who wants it, across restarts
    /// @param previousVersion the version before the last update, or empty
    /// @param previousBundles its digests, kept in the cache for a rollback
    public record ComponentRecord(
            String name,
            String version,
            String root,
            List<String> bundles,
            List<String> wishes,
            boolean pinned,
            boolean quarantined,
            String previousVersion,
            List<String> previousBundles) {

        public static String key(String name, String version) {
            return name + "@" + version;
        }

        public String key() {
            return key(name, version);
        }

        public ComponentRecord withBundles(List<String> newBundles) {
            return new ComponentRecord(
                    name, version, root, newBundles, wishes, pinned, quarantined, previousVersion, previousBundles);
        }

        ComponentRecord withWishes(List<String> newWishes) {
            return new ComponentRecord(
                    name, version, root, bundles, newWishes, pinned, quarantined, previousVersion, previousBundles);
        }

        public ComponentRecord withWish(String holder) {
            var all = new LinkedHashSet<>(wishes);
            all.add(holder);
            return withWishes(List.copyOf(all));
        }

        public ComponentRecord withPinned(boolean value) {
            return new ComponentRecord(
                    name, version, root, bundles, wishes, value, quarantined, previousVersion, previousBundles);
        }

        public ComponentRecord inQuarantine() {
            return new ComponentRecord(
                    name, version, root, List.of(), wishes, pinned, true, previousVersion, previousBundles);
        }

        public boolean matches(ComponentSpec spec) {
            return name.equals(spec.name()) && spec.range().includes(Version.parseVersion(version));
        }
    }

    /// The loaded components that a spec means, the highest version first.
    public List<ComponentRecord> matching(ComponentSpec spec) {
        var found = new ArrayList<>(
                components.values().stream().filter(c -> c.matches(spec)).toList());
        found.sort((a, b) -> Version.parseVersion(b.version()).compareTo(Version.parseVersion(a.version())));
        return found;
    }

    /// The digests that some component runs, in an order in which they can start.
    public Set<String> running() {
        Set<String> all = new LinkedHashSet<>();
        components.values().forEach(c -> all.addAll(c.bundles()));
        return all;
    }

    /// The next generation, without the bundles that neither run nor are kept for a rollback.
    public NodeSet next(Map<String, ComponentRecord> newComponents, Map<String, BundleRef> known) {
        Set<String> named = new HashSet<>();
        newComponents.values().forEach(c -> named.addAll(c.bundles()));
        Map<String, Set<Link>> keptLinks = new HashMap<>(links);
        keptLinks.keySet().retainAll(named);
        newComponents.values().forEach(c -> named.add(c.root()));
        Map<String, Earlier> keptEarlier = new HashMap<>(earlier);
        keptEarlier.keySet().retainAll(named);
        newComponents.values().forEach(c -> named.addAll(c.previousBundles()));
        keptEarlier.values().forEach(one -> named.addAll(one.bundles()));
        Map<String, BundleRef> used = new HashMap<>(known);
        used.keySet().retainAll(named);
        return new NodeSet(generation + 1, newComponents, used, rejected, keptLinks, keptEarlier);
    }

    /// The same set, with other links for some bundles.
    public NodeSet withLinks(Map<String, Set<Link>> changed) {
        Map<String, Set<Link>> all = new HashMap<>(links);
        all.putAll(changed);
        return new NodeSet(generation, components, bundles, rejected, all, earlier);
    }

    /// The same set, with what the update to a bundle replaced, or with no way back from it.
    public NodeSet withEarlier(String sha256, Optional<Earlier> replaced) {
        Map<String, Earlier> all = new HashMap<>(earlier);
        all.compute(sha256, (digest, before) -> replaced.orElse(null));
        return new NodeSet(generation, components, bundles, rejected, links, all);
    }

    /// The same set, with the component's root among those that are not loaded again.
    public NodeSet rejecting(ComponentRecord component, String problem, long atMillis) {
        Map<String, Rejected> all = new HashMap<>(rejected);
        String shortened = Reasons.shortened(problem, MAX_PROBLEM);
        all.put(
                component.root(),
                new Rejected(component.name(), component.version(), component.root(), shortened, atMillis));
        if (all.size() > MAX_REJECTED) {
            all.remove(all.values().stream()
                    .min(Comparator.comparingLong(Rejected::atMillis))
                    .orElseThrow()
                    .sha256());
        }
        return new NodeSet(generation, components, bundles, all, links, earlier);
    }

    /// The same set, in which the bundle is as good as any other.
    public NodeSet trusting(String sha256) {
        Map<String, Rejected> all = new HashMap<>(rejected);
        all.remove(sha256);
        return new NodeSet(generation, components, bundles, all, links, earlier);
    }

    /// Name and version of a bundle. A damaged journal may name one without saying more of it.
    public String id(String sha256) {
        BundleRef ref = bundles.get(sha256);
        return ref == null ? "the unknown bundle " + sha256 : ref.id();
    }

    public NodeSet replace(ComponentRecord record) {
        Map<String, ComponentRecord> all = new TreeMap<>(components);
        all.put(record.key(), record);
        return next(all, bundles);
    }

    /// What people write to name a component: `NAME`, `NAME@VERSION` or `NAME@RANGE`.
    public record ComponentSpec(String name, VersionRange range) {
        public static ComponentSpec parse(String spec) {
            int at = spec.indexOf('@');
            String name = at < 0 ? spec : spec.substring(0, at);
            if (!name.matches("[A-Za-z0-9._-]{1,255}")) {
                throw new IllegalArgumentException("a component's name has letters, digits, '.', '_' and '-' only");
            }
            if (at < 0) {
                return new ComponentSpec(name, new VersionRange("0"));
            }
            String versions = spec.substring(at + 1);
            boolean range = versions.startsWith("[") || versions.startsWith("(");
            return new ComponentSpec(name, new VersionRange(range ? versions : "[" + versions + "," + versions + "]"));
        }
    }
}
