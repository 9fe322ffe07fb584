package network.mycelium.component.director;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentManager;
import network.mycelium.component.Lease;
import network.mycelium.component.director.member.PolicyReport;
import network.mycelium.identity.OwnerPolicy;
import network.mycelium.identity.Statements;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Suggestions;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.repository.RepositoryIndex;
import network.mycelium.support.loop.ControlLoop;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// On a member with an [OwnerPolicy], loads what lending requires, and shows the policy in `node health`.
@Component(
        immediate = true,
        service = {},
        reference = @Reference(name = "network", service = Statements.class))
public final class LendingLoader implements HealthCheck {

    private final Path home;
    private final ComponentManager components;
    private final RepositoryIndex index;
    private final Optional<OwnerPolicy> policy;
    private final Optional<ServiceRegistration<HealthCheck>> check;
    private final ControlLoop loop = ControlLoop.adaptive("lending-loader", Duration.ofMinutes(1), this::load);
    private final Map<String, Lease> leases = new ConcurrentHashMap<>();
    private volatile Optional<String> failure = Optional.empty();

    @Activate
    public LendingLoader(
            BundleContext context, @Reference ComponentManager components, @Reference RepositoryIndex index) {
        this.index = index;
        this.components = components;
        this.home = Path.of(context.getProperty("mycelium.home"));
        this.policy = OwnerPolicy.read(home);
        this.check = policy.map(_ -> context.registerService(HealthCheck.class, this, null));
        if (policy.filter(OwnerPolicy::lends).isPresent()) {
            loop.start();
        }
    }

    private Duration load() throws ComponentException {
        try {
            for (String component : PolicyReport.FOR_LENDING) {
                if (!leases.containsKey(component) && !loop.isClosed()) {
                    leases.put(component, components.acquire(component, "owner's policy"));
                }
            }
            failure = Optional.empty();
            return ControlLoop.UNTIL_WOKEN;
        } catch (ComponentException e) {
            failure = Optional.of(String.valueOf(e.getMessage()));
            throw e;
        } finally {
            if (loop.isClosed()) {
                leases.values().forEach(Lease::close);
            }
        }
    }

    @Override
    public String name() {
        return "policy";
    }

    @Override
    public Finding look() {
        OwnerPolicy rules = policy.orElseThrow();
        String detail = "%s; directed components: %s; remote commands: %s"
                .formatted(
                        rules.lends() ? "lends capacity" : "set by the owner",
                        rules.components().isEmpty() ? "none" : String.join(", ", rules.components()),
                        rules.commands() == Access.READ_ONLY ? "read-only" : "none");
        return new Finding(
                detail,
                Stream.concat(problem(rules).stream(), unknownNames(rules)).toList());
    }

    private Stream<Problem> unknownNames(OwnerPolicy rules) {
        if (rules.components().isEmpty()) {
            return Stream.empty();
        }
        List<String> bundled = index.bundled().stream()
                .flatMap(bundle -> index.componentOf(bundle).stream())
                .toList();
        return rules.components().stream()
                .filter(name -> !bundled.contains(name))
                .map(name -> new Problem(
                        "%s lists %s, which is no component of this distribution.%s"
                                .formatted(OwnerPolicy.FILE, name, Suggestions.didYouMean(name, bundled)),
                        "correct the name, and run `node restart`"));
    }

    private Optional<Problem> problem(OwnerPolicy rules) {
        if (!OwnerPolicy.read(home).equals(policy)) {
            return Optional.of(new Problem(OwnerPolicy.FILE + " has changed", "run `node restart`"));
        }
        if (!rules.problem().isEmpty()) {
            return Optional.of(new Problem(
                    "%s is unusable, so only nat loads: %s".formatted(OwnerPolicy.FILE, rules.problem()),
                    "fix the file, and run `node restart`"));
        }
        return failure.map(why -> new Problem("this node cannot lend: " + why, "fix the cause; the node tries again"));
    }

    @Deactivate
    void deactivate() {
        check.ifPresent(ServiceRegistration::unregister);
        loop.close();
        leases.values().forEach(Lease::close);
    }
}
