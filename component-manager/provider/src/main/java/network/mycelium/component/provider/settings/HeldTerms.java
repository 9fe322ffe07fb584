package network.mycelium.component.provider.settings;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import network.mycelium.component.DirectedComponents.Terms;
import network.mycelium.node.setting.ManagedServices;
import network.mycelium.node.setting.Metatype;
import network.mycelium.node.setting.Setting;
import network.mycelium.node.setting.UnusableSettings;
import org.osgi.framework.AllServiceListener;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceEvent;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.service.cm.ConfigurationAdmin;

/// What directives say of components on this node, on its disk and in Configuration Admin. They apply to the
/// bundles beyond the core and to framework properties, each with its described type; a bundle that comes has them
/// before it starts. Thread-safe.
public final class HeldTerms implements AutoCloseable {
    private static final Logger LOG = System.getLogger(HeldTerms.class.getName());

    private final BundleContext context;
    private final Predicate<Bundle> isOfComponent;
    private final Predicate<String> isLoaded;
    private final BooleanSupplier isVetoed;
    private final TermsFile file;
    private final Layers layers;
    private final SynchronousBundleListener bundles = this::changed;
    private final AllServiceListener services = this::registered;
    private final Object lock = new Object();
    /// Guarded by the lock, as the others.
    private boolean lost;

    private List<Terms> terms;
    private Map<String, Metatype> described = Map.of();
    /// Whether one of those bundles may read a PID that it does not describe.
    private boolean anyManaged;
    /// Null until it is needed.
    private Set<String> corePids;
    /// The bundles that say so, by their ids.
    private List<Long> describing = List.of();

    private volatile Map<String, List<String>> mistakes = Map.of();
    private volatile Map<String, List<String>> unknown = Map.of();

    /// From now on what was held before this start holds again, but for instances that need a fence first.
    ///
    /// @param isOfComponent whether a bundle is beyond the core
    /// @param isLoaded whether a component is loaded, by its name
    /// @param isVetoed whether the node has an owner's policy. Only the definitions of instances apply then
    public HeldTerms(
            BundleContext context,
            ConfigurationAdmin configurations,
            Path file,
            Predicate<Bundle> isOfComponent,
            Predicate<String> isLoaded,
            BooleanSupplier isVetoed) {
        this.isVetoed = isVetoed;
        this.context = context;
        this.isOfComponent = isOfComponent;
        this.isLoaded = isLoaded;
        this.file = new TermsFile(file);
        this.layers = new Layers(context, configurations);
        Optional<List<Terms>> kept = this.file.read();
        this.lost = kept.isEmpty();
        this.terms = kept.orElse(List.of()).stream()
                .filter(one -> !one.once() || !one.isOfInstance())
                .toList();
        apply();
        context.addBundleListener(bundles);
        context.addServiceListener(services);
    }

    @Override
    public void close() {
        context.removeBundleListener(bundles);
        context.removeServiceListener(services);
        layers.close();
    }

    /// On the disk when it returns, if it differs from what was held or that is lost.
    public void hold(List<Terms> all) throws IOException {
        synchronized (lock) {
            if (lost || !terms.equals(all)) {
                file.write(all);
                lost = false;
                terms = List.copyOf(all);
                apply();
            }
        }
    }

    /// Whether what was held before this start cannot be known any more, and nothing took its place yet.
    public boolean isLost() {
        synchronized (lock) {
            return lost;
        }
    }

    public List<Terms> held() {
        synchronized (lock) {
            return terms;
        }
    }

    /// See [network.mycelium.component.DirectedComponents#problems]. What is unknown may be known to a bundle that is
    /// not there yet.
    public Map<String, List<String>> problems() {
        Map<String, List<String>> all = new TreeMap<>();
        mistakes.forEach((component, texts) ->
                all.computeIfAbsent(component, c -> new ArrayList<>()).addAll(texts));
        unknown.forEach((component, texts) -> {
            // An instance has its name behind a slash, a policy something behind a space.
            if (isLoaded.test(component.split("[/ ]", 2)[0])) {
                all.computeIfAbsent(component, c -> new ArrayList<>()).addAll(texts);
            }
        });
        Map<String, String> unusable = unusable();
        if (!unusable.isEmpty()) {
            held().stream()
                    .filter(one -> !mistakes.containsKey(one.component()))
                    .forEach(one -> one.settings().keySet().stream()
                            .filter(unusable::containsKey)
                            .forEach(key -> add(all, one, unusable.get(key))));
        }
        return all;
    }

    /// What components say that they cannot use, by `PID/KEY`.
    private Map<String, String> unusable() {
        Map<String, String> all = new HashMap<>();
        try {
            for (var reference : context.getServiceReferences(UnusableSettings.class, null)) {
                UnusableSettings service = context.getService(reference);
                if (service != null) {
                    try {
                        all.putAll(service.unusable());
                    } catch (RuntimeException e) {
                        LOG.log(Level.WARNING, reference.getBundle() + " failed to report its unusable settings", e);
                    } finally {
                        context.ungetService(reference);
                    }
                }
            }
        } catch (InvalidSyntaxException e) {
            throw new IllegalStateException("There is no filter", e);
        }
        return all;
    }

    private void changed(BundleEvent event) {
        if ((event.getType() == BundleEvent.RESOLVED || event.getType() == BundleEvent.UNINSTALLED)
                && isOfComponent.test(event.getBundle())) {
            synchronized (lock) {
                if (terms.stream().anyMatch(one -> !one.settings().isEmpty())) {
                    apply();
                }
            }
        }
    }

    /// A managed service names its PID only when it is registered.
    private void registered(ServiceEvent event) {
        ServiceReference<?> service = event.getServiceReference();
        Bundle bundle = service.getBundle();
        if (event.getType() != ServiceEvent.UNREGISTERING
                && bundle != null
                && !ManagedServices.pids(service::getProperty).isEmpty()
                && isOfComponent.test(bundle)) {
            synchronized (lock) {
                describing = List.of();
                apply();
            }
        }
    }

    /// Of two versions of a bundle the one that came last says what there is.
    private Map<String, Metatype> described() {
        List<Bundle> bundlesNow =
                Arrays.stream(context.getBundles()).filter(isOfComponent).toList();
        // A bundle of a component never changes, so it is read once.
        List<Long> ids = bundlesNow.stream().map(Bundle::getBundleId).toList();
        if (!ids.equals(describing)) {
            var all = new DescribedSettings();
            bundlesNow.forEach(all::add);
            described = all.all();
            anyManaged = all.hasDirectUser();
            describing = ids;
        }
        return described;
    }

    private void apply() {
        synchronized (lock) {
            boolean any = terms.stream().anyMatch(one -> !one.settings().isEmpty());
            Map<String, Metatype> described = any ? described() : Map.of();
            Map<String, Map<String, Object>> values = new HashMap<>();
            Map<String, List<String>> wrong = new TreeMap<>();
            Map<String, List<String>> nowhere = new TreeMap<>();
            Map<SettingKey, Terms> owners = new HashMap<>();
            boolean vetoed = any && isVetoed.getAsBoolean();
            for (Terms one : terms) {
                one.settings().forEach((text, value) -> {
                    try {
                        SettingKey key = SettingKey.parse(text);
                        if (vetoed && !(one.isOfInstance() && key.isOfFactory())) {
                            LOG.log(Level.INFO, "the owner''s policy refuses the directed setting {0}", key);
                            return;
                        }
                        Terms owner = owners.putIfAbsent(key, one);
                        if (owner != null) {
                            if (!owner.settings().get(text).equals(value)) {
                                add(
                                        wrong,
                                        one,
                                        "%s is set by what is directed of %s".formatted(text, owner.component()));
                            }
                        } else if (key.pid().equals(SettingKey.FRAMEWORK)) {
                            values.computeIfAbsent(key.pid(), _ -> new HashMap<>())
                                    .put(key.key(), value);
                        } else if (described.containsKey(key.describedPid())) {
                            Object typed = Setting.property(SettingKey.value(key.in(described), value));
                            values.computeIfAbsent(key.pid(), pid -> new HashMap<>())
                                    .put(key.key(), typed);
                            // An older node may have signed it. The component gets it, and decides how to fail.
                            key.in(described).check(value);
                        } else {
                            // Blueprint reads its configuration before it registers the service that names the PID.
                            if (anyManaged && !isOfTheNode(key) && !Metatype.isReserved(key.key())) {
                                values.computeIfAbsent(key.pid(), _ -> new HashMap<>())
                                        .put(key.key(), value);
                            }
                            add(nowhere, one, "nothing that it has loaded here has settings " + key.describedPid());
                        }
                    } catch (IllegalArgumentException e) {
                        add(wrong, one, e.getMessage());
                    }
                });
            }
            tell(wrong);
            mistakes = wrong;
            unknown = nowhere;
            layers.hold(values);
        }
    }

    private boolean isOfTheNode(SettingKey key) {
        if (corePids == null) {
            var core = new DescribedSettings();
            Arrays.stream(context.getBundles()).filter(isOfComponent.negate()).forEach(core::add);
            corePids = core.all().keySet();
        }
        return key.isOfProduct() || corePids.contains(key.describedPid());
    }

    private static void add(Map<String, List<String>> to, Terms one, String problem) {
        List<String> all = to.computeIfAbsent(one.component(), c -> new ArrayList<>());
        if (!all.contains(problem)) {
            all.add(problem);
        }
    }

    /// Once each.
    private void tell(Map<String, List<String>> now) {
        now.forEach((component, problems) -> problems.stream()
                .filter(problem -> !mistakes.getOrDefault(component, List.of()).contains(problem))
                .forEach(problem ->
                        LOG.log(Level.WARNING, "a setting of {0} is not in effect here: {1}", component, problem)));
    }
}
