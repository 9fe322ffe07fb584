package network.mycelium.containers.provider.secret;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Deployment.Given;
import network.mycelium.containers.runtime.spec.Mount;
import network.mycelium.containers.secrets.GivenFiles;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.SealedStatements;

/// The values of one container, kept as the network has them.
final class HandedValues implements Handed {
    private static final Logger LOG = System.getLogger(HandedValues.class.getName());

    private final Deployment deployment;
    private final LargeValues values;
    private final ProjectedValues projected;
    private final GivenFiles files;
    private final Consumer<Change> changed;
    private final Runnable onClose;
    private Map<String, String> environment = Map.of();
    private List<Mount> mounts = List.of();
    private boolean closed;

    /// @param folder an in-memory directory of this container alone
    HandedValues(
            Deployment deployment, SealedStatements sealed, Path folder, Consumer<Change> changed, Runnable onClose) {
        this.deployment = deployment;
        this.values = new LargeValues(sealed);
        this.projected = new ProjectedValues(deployment.setup(), values, folder);
        this.files = new GivenFiles(folder);
        this.changed = changed;
        this.onClose = onClose;
    }

    boolean uses(String kind, String key) {
        String name = LargeValues.nameOf(key);
        List<Given> all = kind.equals(SealedStatements.SECRET) ? deployment.secrets() : deployment.config();
        return projected.uses(name)
                || all.stream().anyMatch(given -> given.name().equals(name));
    }

    /// Before the container starts.
    synchronized void fill() throws IOException, IdentityException {
        take();
    }

    /// While it runs. What was withdrawn, or cannot be read now, stays as it is.
    void refresh() {
        Change change;
        synchronized (this) {
            if (closed) {
                return;
            }
            try {
                Map<String, String> before = environment;
                GivenFiles.Change replaced = take();
                if (replaced == GivenFiles.Change.TO_RESTART || !before.equals(environment)) {
                    change = Change.TO_RESTART;
                } else if (replaced == GivenFiles.Change.REPLACED) {
                    change = Change.RELOADED;
                } else {
                    return;
                }
            } catch (IOException | IdentityException e) {
                LOG.log(
                        Level.WARNING,
                        "{0} keeps its current secrets and configuration: {1}",
                        deployment.instance(),
                        e.getMessage());
                return;
            }
        }
        changed.accept(change);
    }

    private GivenFiles.Change take() throws IOException, IdentityException {
        projected.take();
        Map<String, byte[]> contents = new HashMap<>();
        Map<String, String> variables = new HashMap<>();
        take(SealedStatements.CONFIG, deployment.config(), contents, variables);
        take(SealedStatements.SECRET, deployment.secrets(), contents, variables);
        GivenFiles.Change change = files.replace(contents);
        environment = Map.copyOf(variables);
        List<Mount> places = new ArrayList<>();
        files.places(contents.keySet())
                .forEach(place -> places.add(new Mount(place.source(), place.target(), true, false)));
        mounts = List.copyOf(places);
        return change;
    }

    private void take(String kind, List<Given> all, Map<String, byte[]> contents, Map<String, String> variables)
            throws IdentityException {
        for (Given given : all) {
            byte[] value = values.read(kind, given.name());
            if (given.variable().isEmpty()) {
                contents.put(given.file(), value);
            } else {
                // As a shell takes the output of a command.
                variables.put(given.variable(), new String(value, StandardCharsets.UTF_8).replaceAll("\\n+$", ""));
            }
        }
    }

    @Override
    public synchronized Projected projected(String container) {
        return projected.of(container);
    }

    @Override
    public synchronized List<Mount> mounts() {
        return mounts;
    }

    @Override
    public synchronized Map<String, String> environment() {
        return environment;
    }

    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            try {
                files.remove();
            } catch (IOException e) {
                LOG.log(
                        Level.WARNING,
                        "The secrets of {0} are still in memory: {1}",
                        deployment.instance(),
                        e.toString());
            }
        }
        onClose.run();
    }
}
