package network.mycelium.node.provider.settings;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Dictionary;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;
import network.mycelium.node.setting.Metatype;
import network.mycelium.node.setting.Setting;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.framework.startlevel.FrameworkStartLevel;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// The settings of this node's components: files `config/PID.conf` and `PID.cfg` of the home, which people may edit at
/// any time. They apply before any component that has settings starts, and about two seconds after a change. They are
/// laid over what programs have set, see [ConfigurationStore].
///
/// A line that is wrong is told in the log and by [#problems], and counts as not written; no file is ever changed for
/// it. Threads: all methods may be called by any.
@Component(service = Settings.class, immediate = true)
public final class Settings {
    private static final Logger LOG = System.getLogger(Settings.class.getName());

    private final BundleContext context;
    private final ConfigurationAdmin configurations;
    private final ConfigurationStore store;
    private final SettingsFolder folder;
    private final KarafFolder karaf;
    private final DeployWatch deploy;
    private final SynchronousBundleListener bundles = this::changed;
    private final DirectoryWatch watch;
    private final ServiceRegistration<Runnable> reader;
    private final ReentrantLock lock = new ReentrantLock();

    // All guarded by the lock.
    private final Map<String, Map<String, Object>> applied = new TreeMap<>();
    private Map<String, String> seen = Map.of();
    private Map<String, String> done = Map.of();
    private Set<SettingProblem> told = Set.of();

    /// With components that take a change over.
    volatile Duration deliveryTimeout = Duration.ofSeconds(5);

    /// Read by bundle events too, which must not wait.
    private volatile List<SettingProblem> problems = List.of();

    /// Whether the properties that `${...}` refers to have changed.
    private final AtomicBoolean stale = new AtomicBoolean();

    @Activate
    public Settings(
            BundleContext context, @Reference ConfigurationAdmin configurations, @Reference ConfigurationStore store) {
        this.store = store;
        this.context = context;
        this.configurations = configurations;
        Path directory = Path.of(context.getProperty("mycelium.home"), "config");
        this.folder = new SettingsFolder(directory);
        this.karaf = new KarafFolder(directory, context::getProperty);
        this.deploy = new DeployWatch(context, directory.resolveSibling("deploy"));
        this.watch = new DirectoryWatch("settings", directory, Duration.ofSeconds(15), this::poll);
        apply();
        context.addBundleListener(bundles);
        // For a feature that has written a file, and starts its bundles next.
        reader = context.registerService(
                Runnable.class, this::deliver, FrameworkUtil.asDictionary(Map.of("mycelium.directory", "config")));
        watch.start();
    }

    @Deactivate
    void deactivate() {
        reader.unregister();
        watch.close();
        deploy.close();
        context.removeBundleListener(bundles);
    }

    /// What the files and programs have set, by pid.
    public Map<String, Map<String, Object>> all() {
        lock.lock();
        try {
            Map<String, Map<String, Object>> all = store.all();
            applied.forEach((pid, values) ->
                    all.computeIfAbsent(pid, none -> new LinkedHashMap<>()).putAll(ConfigurationStore.listed(values)));
            return all;
        } finally {
            lock.unlock();
        }
    }

    /// What holds though no file says so, by pid: the network directs it. It is read only.
    ///
    /// @throws IllegalStateException if Configuration Admin cannot tell
    public Map<String, Map<String, Object>> directed() {
        Map<String, Map<String, Object>> own = all();
        Map<String, Map<String, Object>> directed = new TreeMap<>();
        try {
            Configuration[] all = configurations.listConfigurations(null);
            for (Configuration one : all == null ? new Configuration[0] : all) {
                Dictionary<String, Object> holds = Placeholders.unreplaced(() -> one.getProcessedProperties(null));
                Map<String, Object> more = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
                Collections.list(holds.keys()).stream()
                        .filter(key -> !key.startsWith("service."))
                        .forEach(key -> more.put(
                                key, holds.get(key) instanceof Object[] several ? List.of(several) : holds.get(key)));
                own.getOrDefault(one.getPid(), Map.of()).keySet().forEach(more::remove);
                if (!more.isEmpty()) {
                    directed.put(one.getPid(), more);
                }
            }
            return directed;
        } catch (IOException | InvalidSyntaxException e) {
            throw new IllegalStateException("What is directed of settings cannot be read: " + e.getMessage(), e);
        }
    }

    /// The mistakes in the files as they are now, also in one that somebody is still writing.
    public List<SettingProblem> problems() {
        return read().problems();
    }

    /// The files in `config/` that are not read as settings.
    public List<String> ignored() {
        return karaf.ignored();
    }

    /// Has the `.cfg` files read again, without waiting for it.
    void substituteAgain() {
        stale.set(true);
        watch.wake();
    }

    /// Which settings the installed bundles have, by pid.
    public Map<String, Metatype> described() {
        Map<String, Metatype> all = new TreeMap<>(InstalledSettings.of(context.getBundles()));
        all.put(FrameworkSettings.PID, Metatype.OPEN);
        return all;
    }

    /// The pids to offer: every DS component has one, but few take settings without describing them.
    static List<String> listed(Map<String, Metatype> described) {
        return described.keySet().stream()
                .filter(pid -> !described.get(pid).isOpen())
                .toList();
    }

    /// Changes the file of a pid, and has the change hold when this returns. Components have taken it over then, but
    /// for one that takes longer than some seconds.
    ///
    /// @param changes by key; empty takes a setting away
    /// @throws IllegalArgumentException if one is unknown or wrong: then none is made
    public void change(String pid, Map<String, Optional<String>> changes) throws IOException {
        Metatype.of(pid, described())
                .ifPresent(known -> changes.forEach(
                        (key, value) -> value.ifPresent(text -> CheckedSettings.check(find(pid, key, known), text))));
        UnaryOperator<SettingsFile> edit = file -> {
            SettingsFile changed = file;
            for (var change : changes.entrySet()) {
                changed = change.getValue().isPresent()
                        ? changed.with(change.getKey(), change.getValue().get())
                        : changed.without(change.getKey());
            }
            return changed;
        };
        lock.lock();
        try {
            folder.edit(pid, edit);
            apply();
            List<String> stored = changes.keySet().stream()
                    .filter(store.all().getOrDefault(pid, Map.of())::containsKey)
                    .toList();
            if (!stored.isEmpty()) {
                store.removeKeys(configuration(pid), stored);
            }
        } finally {
            lock.unlock();
        }
        Delivery.await(context, configurations, deliveryTimeout);
    }

    private void deliver() {
        apply();
        try {
            Delivery.await(context, configurations, deliveryTimeout);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Delivery.awaitManagedServices(context, deliveryTimeout.multipliedBy(2));
    }

    private static Setting find(String pid, String key, Metatype known) {
        try {
            return known.get(key);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("In " + SettingsFolder.name(pid) + " " + e.getMessage(), e);
        }
    }

    /// A file that somebody is still writing is read when it has not changed for a whole look.
    ///
    /// @return whether all is applied and told, so that only another change needs a look
    boolean poll() throws IOException {
        deploy.startIfUsed();
        lock.lock();
        try {
            Map<String, String> now = folder.stamps();
            if (now.equals(seen) && (stale.getAndSet(false) || !now.equals(done))) {
                apply();
                done = now;
            }
            seen = now;
            tell();
            return now.equals(done) && told.containsAll(problems);
        } finally {
            lock.unlock();
        }
    }

    /// What the files say now.
    ///
    /// @param values by pid
    /// @param ofKaraf the PIDs that have a `.cfg` file, which is a configuration even without values
    private record Content(
            Map<String, Map<String, Object>> values, Set<String> ofKaraf, List<SettingProblem> problems) {
        /// A file that is unreadable at the moment keeps its previous settings.
        boolean isUnreadable(String pid) {
            return problems.stream()
                    .filter(p -> !p.unknownPid())
                    .anyMatch(p ->
                            p.line() == 0 && (p.pid().equals(pid) || (p.pid().isEmpty() && !values.containsKey(pid))));
        }
    }

    private Content read() {
        List<SettingProblem> found = new ArrayList<>();
        Map<String, SettingsFile> files = folder.read(found);
        // Reading the descriptions of all bundles takes time, which a boot without files does not spend.
        Map<String, Metatype> described = files.isEmpty() ? Map.of() : described();
        Map<String, Map<String, Object>> values = karaf.read(found);
        Set<String> ofKaraf = Set.copyOf(values.keySet());
        files.forEach((pid, file) -> {
            var known = Metatype.of(pid, described);
            CheckedSettings checked = CheckedSettings.of(file, known);
            if (known.isEmpty() && !ofKaraf.contains(pid)) {
                found.add(new SettingProblem(
                        pid,
                        SettingsFolder.name(pid),
                        0,
                        "no component that is loaded has such settings; load it, or rename the file to one of: "
                                + String.join(", ", listed(described)),
                        true));
            }
            checked.mistakes()
                    .forEach(m -> found.add(new SettingProblem(
                            pid,
                            SettingsFolder.name(pid),
                            m.line(),
                            m.problem() + (m.line() > 0 ? " (this line is ignored)" : ""),
                            false)));
            checked.malformed()
                    .forEach(m ->
                            found.add(new SettingProblem(pid, SettingsFolder.name(pid), m.line(), m.problem(), false)));
            // `node config` edits the `.conf` file, so that one wins.
            values.merge(pid, checked.values(), (cfg, conf) -> {
                cfg.putAll(conf);
                return cfg;
            });
        });
        return new Content(values, ofKaraf, List.copyOf(found));
    }

    private void apply() {
        lock.lock();
        try {
            Content now = read();
            now.values().forEach((pid, values) -> {
                boolean isApplied = applied.containsKey(pid);
                if (isApplied
                        ? !now.isUnreadable(pid)
                        : !values.isEmpty() || now.ofKaraf().contains(pid)) {
                    hold(pid, values);
                }
            });
            List.copyOf(applied.keySet()).stream()
                    .filter(pid -> !now.values().containsKey(pid) && !now.isUnreadable(pid))
                    .forEach(this::forget);
            problems = now.problems();
            // The files may return to their earlier stamps before the next poll, as when a new one is deleted.
            done = null;
            watch.wake();
        } finally {
            lock.unlock();
        }
    }

    private void hold(String pid, Map<String, Object> values) {
        if (applied.containsKey(pid)
                && ConfigurationStore.listed(values).equals(ConfigurationStore.listed(applied.get(pid)))) {
            return;
        }
        Map<String, Object> properties = new LinkedHashMap<>();
        values.forEach((key, value) -> properties.put(key, Setting.property(value)));
        try {
            store.applyFile(configuration(pid), properties);
            applied.put(pid, values);
        } catch (IOException | IllegalArgumentException e) {
            LOG.log(Level.ERROR, SettingsFolder.name(pid) + " could not be taken over", e);
        }
    }

    private void forget(String pid) {
        try {
            store.removeFile(configuration(pid));
            applied.remove(pid);
        } catch (IOException e) {
            LOG.log(Level.ERROR, SettingsFolder.name(pid) + " is gone, and its settings hold on", e);
        }
    }

    private Configuration configuration(String pid) throws IOException {
        int tilde = pid.indexOf('~');
        return tilde > 0
                ? configurations.getFactoryConfiguration(pid.substring(0, tilde), pid.substring(tilde + 1), "?")
                : configurations.getConfiguration(pid, "?");
    }

    /// A bundle that comes may have settings that nobody knew: its components start with those, checked.
    private void changed(BundleEvent event) {
        if (event.getType() != BundleEvent.RESOLVED && event.getType() != BundleEvent.STARTED) {
            return;
        }
        Set<String> unknown = new HashSet<>();
        problems.stream()
                .filter(SettingProblem::unknownPid)
                .forEach(p -> unknown.add(p.pid().split("~", 2)[0]));
        if (!unknown.isEmpty() && describes(event.getBundle(), unknown)) {
            apply();
        }
    }

    private static boolean describes(Bundle bundle, Set<String> pids) {
        return InstalledSettings.of(bundle).keySet().stream().anyMatch(pids::contains);
    }

    /// Each mistake once. While the node boots, components may come that know what nobody knew.
    private void tell() {
        boolean booted = isBooted();
        Set<SettingProblem> now = new HashSet<>();
        for (SettingProblem problem : problems) {
            if (told.contains(problem) || booted || !problem.unknownPid()) {
                now.add(problem);
                if (!told.contains(problem)) {
                    LOG.log(Level.WARNING, "{0}", problem.text());
                }
            }
        }
        told = now;
    }

    private boolean isBooted() {
        String beginning =
                Objects.requireNonNullElse(context.getProperty("org.osgi.framework.startlevel.beginning"), "1");
        return context.getBundle(0).adapt(FrameworkStartLevel.class).getStartLevel() >= Integer.parseInt(beginning);
    }
}
