package network.mycelium.component.provider.deploy;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import network.mycelium.component.Change;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentManager;
import network.mycelium.component.ComponentStatus;
import network.mycelium.component.provider.deploy.Deployment.Root;
import network.mycelium.files.Sha256;
import network.mycelium.repository.RepositoryException;

/// One pass that makes the loaded components match the files in `deploy/`.
final class Deployer {
    static final String HOLDER = "deploy directory";
    private static final Logger LOG = System.getLogger(Deployer.class.getName());
    private static final int MOST_PLANS = 20;

    private interface Undo {
        void run() throws IOException, RepositoryException, ComponentException;
    }

    private final DeployDirectory directory;
    private final DeploymentStore store;
    private final ComponentManager manager;
    private final Predicate<String> isInstalled;
    private final Map<String, String> problems = new TreeMap<>();
    private boolean retry;

    /// @param isInstalled whether the framework has the bundle with a digest
    Deployer(
            DeployDirectory directory, DeploymentStore store, ComponentManager manager, Predicate<String> isInstalled) {
        this.directory = directory;
        this.store = store;
        this.manager = manager;
        this.isInstalled = isInstalled;
    }

    /// Why files are not deployed, by name.
    Map<String, String> problems() {
        return problems;
    }

    /// Whether a problem may go away while the files stay as they are.
    boolean shouldRetry() {
        return retry;
    }

    void run(Set<String> files) throws IOException, RepositoryException {
        store.sweep();
        // All are offered before any is loaded, because they may need each other.
        List<Deployment> staged = new ArrayList<>();
        List<Deployment> before = store.committed();
        for (String name : files) {
            try {
                stageIfChanged(name, before).ifPresent(staged::add);
            } catch (IOException | RepositoryException | ComponentException e) {
                fail(name, e);
            }
        }
        // A file may need a service of one that sorts after it.
        while (deployAll(staged, files)) {
            for (Deployment again : staged) {
                problems.remove(again.file());
                store.offer(again);
            }
        }
        unloadRemoved(files);
        store.sweep();
    }

    /// @param staged loses those that are loaded
    /// @return whether one was loaded after another had failed
    private boolean deployAll(List<Deployment> staged, Set<String> files) throws RepositoryException {
        boolean hasChanged = false;
        for (Deployment next : List.copyOf(staged)) {
            try {
                deploy(next, files);
                LOG.log(Level.INFO, "deploy/{0} is loaded", next.file());
                hasChanged |= staged.indexOf(next) > 0;
                staged.remove(next);
            } catch (IOException | RepositoryException | ComponentException e) {
                store.withdraw(next);
                fail(next.file(), e);
            }
        }
        return hasChanged;
    }

    private Optional<Deployment> stageIfChanged(String name, List<Deployment> before)
            throws IOException, RepositoryException, ComponentException {
        Path file = directory.path().resolve(name);
        if (!Files.isRegularFile(file)) {
            throw new IOException("it is not a jar or a Karaf features file");
        }
        directory.checkWriters(file);
        String sha256 = Sha256.of(file);
        return before.stream()
                        .anyMatch(old -> old.file().equals(name) && old.sha256().equals(sha256))
                ? Optional.empty()
                : Optional.of(store.stage(file));
    }

    /// It replaces the earlier content of its file, and removed files with the same components.
    private void deploy(Deployment next, Set<String> files)
            throws IOException, RepositoryException, ComponentException {
        List<Deployment> replaced = new ArrayList<>();
        for (Deployment old : store.committed()) {
            boolean overlaps =
                    next.roots().stream().anyMatch(root -> find(old, root).isPresent());
            if (old.file().equals(next.file()) || (overlaps && !files.contains(old.file()))) {
                replaced.add(old);
            } else if (overlaps) {
                throw new IOException("deploy/%s has the same component; remove one of the two".formatted(old.file()));
            }
        }
        Deque<Undo> undo = new ArrayDeque<>();
        try {
            for (Deployment old : replaced) {
                store.withdraw(old);
            }
            for (Root root : next.roots()) {
                load(
                        root,
                        replaced.stream()
                                .flatMap(old -> find(old, root).stream())
                                .findFirst(),
                        undo);
            }
            store.commit(next);
        } catch (IOException | RepositoryException | ComponentException e) {
            store.withdraw(next);
            for (Deployment old : replaced) {
                store.offer(old);
            }
            for (Undo step : undo) {
                step.run();
            }
            throw e;
        }
        for (Deployment old : replaced) {
            store.retire(old);
        }
    }

    private static Optional<Root> find(Deployment in, Root like) {
        return in.roots().stream()
                .filter(root -> root.name().equals(like.name()))
                .findFirst();
    }

    private void load(Root root, Optional<Root> earlier, Deque<Undo> undo) throws IOException, ComponentException {
        Root old = earlier.filter(this::isHeld).orElse(null);
        if (old != null && !old.version().equals(root.version())) {
            change(Change.Kind.UPDATE, root.spec());
            undo.push(() -> change(Change.Kind.UPDATE, old.spec()));
        } else if (!root.equals(old)) {
            if (old != null) {
                // One version cannot be installed twice.
                change(Change.Kind.UNLOAD, old.spec());
                undo.push(() -> change(Change.Kind.LOAD, old.spec()));
            }
            change(Change.Kind.LOAD, root.spec());
            undo.push(() -> unloadUnlessHeld(root));
        }
        if (!isInstalled.test(root.sha256())) {
            throw new IOException(
                    "%s is in use or published with other content; raise its version".formatted(root.spec()));
        }
    }

    /// What stays is reported with the removed files.
    private void unloadUnlessHeld(Root root) throws ComponentException {
        try {
            change(Change.Kind.UNLOAD, root.spec());
        } catch (ComponentException e) {
            if (e.kind() != ComponentException.Kind.HELD) {
                throw e;
            }
        }
    }

    private boolean isHeld(Root root) {
        return manager.components().stream()
                .anyMatch(c -> c.name().equals(root.name())
                        && c.version().equals(root.version())
                        && c.holders().contains(HOLDER));
    }

    /// By the holder and not by the records, so that a crash between a load and its commit leaves nothing behind.
    private void unloadRemoved(Set<String> files) throws IOException, RepositoryException {
        Set<String> wanted = new HashSet<>();
        for (Deployment one : store.committed()) {
            if (files.contains(one.file())) {
                one.roots().forEach(root -> wanted.add(root.name()));
            } else {
                store.retire(one);
            }
        }
        for (ComponentStatus component : manager.components()) {
            if (component.holders().contains(HOLDER) && !wanted.contains(component.name())) {
                try {
                    change(Change.Kind.UNLOAD, component.name() + "@" + component.version());
                    LOG.log(Level.INFO, "{0} is unloaded, because its file in deploy/ is gone", component.name());
                } catch (ComponentException e) {
                    retry = true;
                    // Another holder wants it to run.
                    if (e.kind() != ComponentException.Kind.HELD) {
                        fail(component.name(), e);
                    }
                }
            }
        }
    }

    private void change(Change.Kind kind, String spec) throws ComponentException {
        for (int plans = 1; ; plans++) {
            try {
                manager.run(manager.plan(new Change(kind, spec, HOLDER, false)), ComponentManager.Progress.NONE);
                return;
            } catch (ComponentException e) {
                if (e.kind() != ComponentException.Kind.STALE || plans == MOST_PLANS) {
                    throw e;
                }
            }
        }
    }

    private void fail(String file, Exception failure) {
        retry |= (failure instanceof RepositoryException r && r.kind() == RepositoryException.Kind.UNAVAILABLE)
                || (failure instanceof ComponentException c && c.kind() == ComponentException.Kind.UNAVAILABLE);
        problems.put(file, failure instanceof FileSystemException ? failure.toString() : failure.getMessage());
    }
}
