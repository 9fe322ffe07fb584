package network.mycelium.component.provider.readiness;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import network.mycelium.component.provider.framework.BundleTraits;
import network.mycelium.component.provider.framework.DsComponent;
import network.mycelium.component.provider.framework.DsComponent.State;
import network.mycelium.component.provider.framework.InstalledBundles;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.wiring.BundleRequirement;
import org.osgi.framework.wiring.FrameworkWiring;
import org.osgi.resource.Namespace;

/// Explains why bundles and DS components are not up. It starts, resolves and activates nothing.
public final class BundleDiagnosis {
    private final BundleContext context;
    private final DsRuntime runtime;

    public BundleDiagnosis(BundleContext context) {
        this.context = context;
        this.runtime = new DsRuntime(context);
    }

    /// The bundles with that symbolic name or id; else those with a DS component of that name.
    public List<Bundle> find(String name) {
        List<Bundle> all = List.of(context.getBundles());
        List<Bundle> named = all.stream()
                .filter(bundle -> name.equals(bundle.getSymbolicName())
                        || name.equals(bundle.getSymbolicName() + "@" + bundle.getVersion())
                        || name.equals(Long.toString(bundle.getBundleId())))
                .toList();
        return !named.isEmpty()
                ? named
                : runtime.components(all).stream()
                        .filter(component -> component.name().equals(name))
                        .map(DsComponent::bundle)
                        .distinct()
                        .toList();
    }

    /// @param ids each `NAME VERSION`
    public List<Bundle> withIds(List<String> ids) {
        return Arrays.stream(context.getBundles())
                .filter(bundle -> ids.contains(BundleTraits.id(bundle)))
                .toList();
    }

    /// `NAME VERSION (ID): STATE`.
    public static String state(Bundle bundle) {
        String state = switch (bundle.getState()) {
            case Bundle.INSTALLED -> "INSTALLED";
            case Bundle.RESOLVED -> "RESOLVED";
            case Bundle.STARTING -> "STARTING";
            case Bundle.STOPPING -> "STOPPING";
            case Bundle.ACTIVE -> "ACTIVE";
            default -> "UNINSTALLED";
        };
        return "%s (%d): %s".formatted(BundleTraits.id(bundle), bundle.getBundleId(), state);
    }

    /// One text for each thing that is not up, also where that does not keep the bundles from being ready.
    public List<String> findings(List<Bundle> bundles) {
        List<String> findings = new ArrayList<>();
        var rules = new DsRules(runtime.components(bundles));
        for (Bundle bundle : bundles) {
            var traits = new BundleTraits(bundle);
            String id = BundleTraits.id(bundle);
            if (bundle.getState() == Bundle.INSTALLED) {
                List<BundleRequirement> unmet =
                        traits.requirements(null).stream().filter(this::isUnmet).toList();
                unmet.forEach(one -> findings.add("%s is not resolved: no bundle provides %s %s"
                        .formatted(id, one.getNamespace(), BundleTraits.filter(one))));
                if (unmet.isEmpty()) {
                    findings.add("%s is not resolved; `felix:start %d` starts it or shows the resolver's reason"
                            .formatted(id, bundle.getBundleId()));
                }
            } else if (bundle.getState() == Bundle.RESOLVED && !InstalledBundles.isFragment(bundle)) {
                findings.add("%s is not started; `felix:start %d` starts it".formatted(id, bundle.getBundleId()));
            } else if (bundle.getState() == Bundle.ACTIVE) {
                traits.unregisteredServices(rules.all())
                        .forEach(service -> findings.add("%s has not registered its service %s%s"
                                .formatted(id, service, note(!traits.isForeign()))));
            }
        }
        for (DsComponent component : rules.all()) {
            if (!component.isUp() || (component.state() == State.SATISFIED && component.description().immediate)) {
                findings.add("DS component %s %s%s%s"
                        .formatted(
                                component.name(),
                                component.condition(),
                                note(component.isUp() || rules.blocks(component)),
                                component
                                        .failure()
                                        .map(failure ->
                                                "\n" + failure.trace().strip().replace("\t", "    "))
                                        .orElse("")));
            }
        }
        return findings;
    }

    /// The same for what extenders start.
    public static List<String> findings(List<Bundle> bundles, Extenders extenders) {
        return bundles.stream()
                .flatMap(bundle -> extenders.findings(bundle).stream()
                        .map(one -> one.verdict(bundle).problem()
                                + note(one.weight() != ExtenderFinding.Weight.OPTIONAL)
                                + (one.trace().isEmpty() ? "" : "\n" + one.trace())))
                .toList();
    }

    private static String note(boolean required) {
        return required ? "" : " [not required to be ready]";
    }

    private boolean isUnmet(BundleRequirement requirement) {
        String effective = requirement
                .getDirectives()
                .getOrDefault(Namespace.REQUIREMENT_EFFECTIVE_DIRECTIVE, Namespace.EFFECTIVE_RESOLVE);
        return effective.equals(Namespace.EFFECTIVE_RESOLVE)
                && !BundleTraits.isOptional(requirement)
                && context.getBundle(Constants.SYSTEM_BUNDLE_ID)
                        .adapt(FrameworkWiring.class)
                        .findProviders(requirement)
                        .isEmpty();
    }
}
