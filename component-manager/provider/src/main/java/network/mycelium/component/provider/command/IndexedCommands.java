package network.mycelium.component.provider.command;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import network.mycelium.component.ComponentManager;
import network.mycelium.component.ComponentStatus;
import network.mycelium.component.Director;
import network.mycelium.component.provider.ManagerConfig;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.Declaration;
import network.mycelium.node.command.LoadableCommands;
import network.mycelium.repository.RepositoryIndex;
import network.mycelium.repository.RepositoryIndex.Provided;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Commands of components that are not loaded. The build writes them into the manifest of a component's root
/// bundle, one capability `mycelium.command` each, and so they come into the indexes.
@Component(configurationPid = ManagerConfig.PID)
public final class IndexedCommands implements LoadableCommands {
    private static final String NAMESPACE = "mycelium.command";
    private static final int MOST = 1000;

    private final RepositoryIndex index;
    private final ComponentManager manager;
    private final Duration patience;

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Director director;

    @Activate
    public IndexedCommands(
            ManagerConfig config, @Reference RepositoryIndex index, @Reference ComponentManager manager) {
        this.index = index;
        this.manager = manager;
        this.patience = Duration.ofMillis(
                config.command_wait_millis() < 0 ? config.command_patience_millis() : config.command_wait_millis());
    }

    @Override
    public List<Loadable> find(String scope, String name) {
        boolean one = !scope.isEmpty() && !name.isEmpty();
        List<Provided> provided = index.provided(NAMESPACE, one ? scope + ":" + name : "");
        if (one && provided.isEmpty()) {
            // The index does not look up aliases.
            provided = index.provided(NAMESPACE, "");
        }
        if (provided.isEmpty()) {
            return List.of();
        }
        Set<String> loaded =
                manager.components().stream().map(ComponentStatus::name).collect(Collectors.toSet());
        Map<String, Loadable> found = new TreeMap<>();
        for (Provided command : provided) {
            String[] parts = command.attributes().getOrDefault(NAMESPACE, "").split(":", 2);
            if (parts.length == 2
                    && !loaded.contains(command.component())
                    && (scope.isEmpty() || scope.equals(parts[0]))
                    && (name.isEmpty()
                            || name.equals(parts[1])
                            || aliases(command).contains(name))) {
                found.putIfAbsent(parts[0] + ":" + parts[1], loadable(parts[0], parts[1], command));
            }
        }
        return found.values().stream().limit(MOST).toList();
    }

    @Override
    public Duration patience(String scope, String name) {
        boolean isComing = index.provided(NAMESPACE, name.isEmpty() ? "" : scope + ":" + name).stream()
                .filter(one -> one.attributes().getOrDefault(NAMESPACE, "").startsWith(scope + ":"))
                .map(Provided::component)
                .distinct()
                .anyMatch(this::isComing);
        return isComing ? patience : Duration.ZERO;
    }

    /// Whether it is loaded and not ready, as what comes back with the node; or should be here and is not yet.
    private boolean isComing(String component) {
        List<ComponentStatus> loaded = manager.components().stream()
                .filter(one -> one.name().equals(component))
                .toList();
        Director there = director;
        return loaded.isEmpty()
                ? there != null && there.isDirectedHere(component)
                : loaded.stream()
                        .anyMatch(one -> one.state() == ComponentStatus.State.FAILED
                                || one.state() == ComponentStatus.State.STARTING);
    }

    private static Loadable loadable(String scope, String name, Provided provided) {
        Map<String, String> said = provided.attributes();
        var command = new Command(
                name,
                said.getOrDefault("usage", ""),
                said.getOrDefault("summary", ""),
                0,
                Integer.MAX_VALUE,
                Set.of(),
                Set.of(),
                access(said.getOrDefault("access", "")),
                false,
                !Boolean.parseBoolean(said.get("remote")),
                "",
                new Declaration(
                        aliases(provided),
                        said.getOrDefault("topic", ""),
                        "",
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        Optional.empty()));
        String help = said.getOrDefault("help", "")
                .replace("%0A", "\n")
                .replace("%5C", "\\")
                .replace("%25", "%");
        return new Loadable(scope, command, provided.component(), help);
    }

    private static List<String> aliases(Provided provided) {
        String aliases = provided.attributes().getOrDefault("aliases", "");
        return aliases.isEmpty() ? List.of() : List.of(aliases.split(" "));
    }

    /// What an index says that is no level takes the highest.
    private static Access access(String text) {
        for (Access access : Access.values()) {
            if (access.text().equals(text)) {
                return access;
            }
        }
        return Access.FULL;
    }
}
