package network.mycelium.containers.provider.volume;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.Ordinals;
import network.mycelium.component.state.SharedData;
import network.mycelium.component.state.StateCopy;
import network.mycelium.component.state.StateCopy.Use;
import network.mycelium.component.state.StateHolder;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.HostMounts;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.containers.provider.volume.PathRecords.Entry;
import network.mycelium.containers.provider.volume.network.ElsewhereException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Reports the host paths that deployments have written to on this node, so that they and others return to them.
/// Thread-safe.
@Component(service = StateHolder.class, immediate = true)
public final class PinnedPaths implements StateHolder {
    public static final String KIND = "path";

    private static final Logger LOG = System.getLogger(PinnedPaths.class.getName());

    /// @param directives of the instances that have entries, by their names
    private record Listing(List<Entry> entries, Map<String, Directive> directives, List<StateCopy> copies) {}

    private final Volumes volumes;
    private final PathRecords records;
    private final Director director;
    /// The deployments in the settings that [#adopt] has read, because it is called every second.
    private final Map<Map<String, String>, Optional<Deployment>> parsed = new ConcurrentHashMap<>();
    /// Null until the records are read.
    private volatile Listing listing;

    @Activate
    public PinnedPaths(@Reference Volumes volumes, @Reference Director director) {
        this.volumes = volumes;
        this.records = volumes.paths();
        this.director = director;
    }

    @Override
    public String component() {
        return Directed.COMPONENT;
    }

    @Override
    public boolean isStateful(Directive directive) {
        return PinnedVolumes.deployment(directive)
                .filter(Deployment::writesHostPath)
                .isPresent();
    }

    /// Such a directive does not tie a reader to its writer, so the reader is pinned too.
    @Override
    public void adopt(Directive directive) throws IOException {
        if (directive.concernsAll() || records.has(directive.instance())) {
            return;
        }
        List<Entry> written = records.all();
        Optional<Deployment> deployment =
                parsed.computeIfAbsent(directive.settings(), _ -> PinnedVolumes.deployment(directive));
        List<String> paths = deployment.stream()
                .flatMap(one -> HostMounts.of(one).entrySet().stream())
                .map(path -> new SharedData(path.getKey(), path.getValue()))
                .filter(path -> path.pins() || written.stream().anyMatch(one -> path.overlaps(one.path())))
                .map(SharedData::name)
                .toList();
        try {
            if (!paths.isEmpty()) {
                volumes.checkPaths(deployment.orElseThrow());
                records.add(directive.instance(), paths, Instant.now());
            }
        } catch (ElsewhereException e) {
            LOG.log(Level.DEBUG, "{0} cannot have run here: {1}", directive.instance(), e.getMessage());
        }
    }

    private static Map<String, Boolean> paths(Directive directive) {
        return PinnedVolumes.deployment(directive)
                .<Map<String, Boolean>>map(HostMounts::of)
                .orElse(Map.of());
    }

    @Override
    public List<StateCopy> copies() {
        try {
            listing = list(records.all(), listing);
        } catch (IOException e) {
            // The health check `volumes` reports it.
            LOG.log(Level.DEBUG, "the host paths are listed again in a moment", e);
        }
        return listing == null ? List.of() : listing.copies;
    }

    @Override
    public boolean isListed() {
        return listing != null;
    }

    private Listing list(List<Entry> entries, Listing last) {
        Set<String> instances = entries.stream().map(Entry::instance).collect(Collectors.toSet());
        Map<String, Directive> directives = new HashMap<>();
        if (!instances.isEmpty()) {
            director.directives().stream()
                    .filter(one -> one.component().equals(Directed.COMPONENT))
                    .flatMap(one -> Ordinals.expand(one).stream())
                    .filter(one -> instances.contains(one.instance()))
                    .forEach(one -> directives.put(one.instance(), one));
        }
        if (last != null && last.entries.equals(entries) && last.directives.equals(directives)) {
            return last;
        }
        List<StateCopy> copies = new ArrayList<>();
        for (Entry entry : entries) {
            boolean isDropped = Optional.ofNullable(directives.get(entry.instance()))
                    .filter(directive -> !paths(directive).containsKey(entry.path()))
                    .isPresent();
            copies.add(new StateCopy(
                    Directed.COMPONENT + "/" + entry.instance(),
                    KIND,
                    entry.path(),
                    0,
                    0,
                    entry.since(),
                    isDropped ? Use.RETAINED : Use.PRIMARY));
        }
        return new Listing(entries, directives, List.copyOf(copies));
    }
}
