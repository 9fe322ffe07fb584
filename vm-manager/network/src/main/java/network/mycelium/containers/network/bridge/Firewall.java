package network.mycelium.containers.network.bridge;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Keeps the host's firewall and forwarding as a node's network needs them. Not thread-safe.
final class Firewall {
    private static final Logger LOG = System.getLogger(Firewall.class.getName());

    private final Tools tools;
    private final Rules rules;
    private final Subnet range;
    private final Supplier<String> known;
    private final Forwarding forwarding;
    private final DockerRules docker;
    private final HostFirewall host;

    private Wanted wanted;
    private boolean isRouter;
    private boolean hasDocker;

    /// The addresses of the containers of an earlier process.
    private List<InetAddress> found = List.of();

    /// The node's tables, as `nft` listed them after they were loaded.
    private String loaded = "";

    private String loadedTenants = "";

    /// @param confined empty until it is known; the rules of an earlier process hold meanwhile
    private record Wanted(NetworkSettings settings, String redirection, Optional<List<EgressPolicy>> confined) {
        Wanted confining(List<EgressPolicy> all) {
            return new Wanted(settings, redirection, Optional.of(List.copyOf(all)));
        }

        boolean hasTenants() {
            return confined.filter(all -> !all.isEmpty()).isPresent();
        }
    }

    /// @param known the commands that admit the present containers
    Firewall(Tools tools, Rules rules, Subnet range, NetworkSettings settings, Supplier<String> known) {
        this.tools = tools;
        this.rules = rules;
        this.range = range;
        this.known = known;
        this.forwarding = new Forwarding(tools);
        this.docker = new DockerRules(tools);
        this.host = new HostFirewall(tools, rules, range);
        this.wanted = new Wanted(settings, "", Optional.empty());
    }

    /// @param running the addresses of the containers of an earlier process
    void start(List<InetAddress> running) throws IOException {
        found = List.copyOf(running);
        if (!found.isEmpty() && !rules.areAmong(ruleset())) {
            confineUnknown();
        }
        load(wanted);
    }

    /// The rules that told which containers are tenants' are gone, so all are confined until that is known again.
    private void confineUnknown() {
        if (wanted.confined.isEmpty() && !found.isEmpty()) {
            wanted = wanted.confining(List.of(new EgressPolicy(found, List.of())));
        }
    }

    /// Replaces all rules in one transaction, and only then forwards.
    private void load(Wanted next) throws IOException {
        boolean routes = forwarding.isRouter();
        tools.nft(rules.none()
                + rules.all(range, next.settings, routes)
                + next.redirection
                + known.get()
                + next.confined
                        .map(all -> rules.tenants(range, next.settings, all))
                        .orElse(""));
        wanted = next;
        isRouter = routes;
        String ruleset = ruleset();
        loaded = rules.ownOf(ruleset);
        loadedTenants = rules.tenantsOf(ruleset);
        forwarding.enable();
    }

    void configure(NetworkSettings settings) throws IOException {
        change(new Wanted(settings, wanted.redirection, wanted.confined));
    }

    void redirect(InetSocketAddress proxy) throws IOException {
        change(new Wanted(wanted.settings, rules.redirection(wanted.settings.services(), proxy), wanted.confined));
    }

    /// Replaces only the table of tenants.
    void confine(List<EgressPolicy> all) throws IOException {
        Wanted next = wanted.confining(all);
        if (!next.equals(wanted) && (next.hasTenants() || !loadedTenants.isEmpty())) {
            tools.nft(rules.tenants(range, next.settings, all));
            loadedTenants = rules.tenantsOf(ruleset());
        }
        wanted = next;
    }

    private void change(Wanted next) throws IOException {
        if (!next.equals(wanted)) {
            load(next);
        }
    }

    /// Starts no process unless the host's forwarding has changed.
    void followForwarding() throws IOException {
        if (forwarding.isRouter() != isRouter) {
            load(wanted);
        }
        forwarding.enable();
    }

    /// @return whether another program had changed the rules
    boolean restore() throws IOException {
        String ruleset = ruleset();
        boolean isDamaged = !rules.areAmong(ruleset)
                || !rules.ownOf(ruleset).equals(loaded)
                || !rules.tenantsOf(ruleset).equals(loadedTenants)
                || (wanted.hasTenants() && loadedTenants.isEmpty());
        if (isDamaged) {
            confineUnknown();
            load(wanted);
        }
        followForwarding();
        hasDocker = DockerRules.isDockerIn(ruleset);
        if (hasDocker) {
            docker.add();
        }
        try {
            host.follow(ruleset, wanted.settings);
        } catch (IOException e) {
            // A kernel without counters still isolates containers.
            LOG.log(Level.WARNING, "A firewall that blocks containers would not be noticed: {0}", e.getMessage());
        }
        return isDamaged;
    }

    Optional<Blockage> blockage() throws IOException {
        return host.blockage();
    }

    /// Without counters and the elements of sets.
    private String ruleset() throws IOException {
        return tools.run("", List.of("nft", "--stateless", "--terse", "list", "ruleset"));
    }

    /// Takes back what all nodes on this host share.
    void leaveHost() throws IOException {
        forwarding.disable();
        if (hasDocker) {
            docker.remove();
        }
    }

    void remove() throws IOException {
        tools.nft(rules.none() + rules.noTenants() + host.none());
    }
}
