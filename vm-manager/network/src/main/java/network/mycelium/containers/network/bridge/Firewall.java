package network.mycelium.containers.network.bridge;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Keeps the host's firewall and forwarding as a node's network needs them. Not thread-safe.
final class Firewall {
    private final Tools tools;
    private final Rules rules;
    private final Subnet range;
    private final Supplier<String> known;
    private final Forwarding forwarding;
    private final DockerRules docker;

    private Wanted wanted;
    private boolean isRouter;
    private boolean hasDocker;

    /// The node's tables, as `nft` listed them after they were loaded.
    private String loaded = "";

    /// @param confined empty until it is known; the rules of an earlier process hold meanwhile
    private record Wanted(NetworkSettings settings, String redirection, Optional<List<Confinement>> confined) {}

    /// @param known the commands that admit the present containers
    Firewall(Tools tools, Rules rules, Subnet range, NetworkSettings settings, Supplier<String> known) {
        this.tools = tools;
        this.rules = rules;
        this.range = range;
        this.known = known;
        this.forwarding = new Forwarding(tools);
        this.docker = new DockerRules(tools);
        this.wanted = new Wanted(settings, "", Optional.empty());
    }

    void load() throws IOException {
        load(wanted);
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
        loaded = rules.ownOf(ruleset());
        forwarding.enable();
    }

    void configure(NetworkSettings settings) throws IOException {
        change(new Wanted(settings, wanted.redirection, wanted.confined));
    }

    void redirect(InetSocketAddress proxy) throws IOException {
        change(new Wanted(wanted.settings, rules.redirection(wanted.settings.services(), proxy), wanted.confined));
    }

    void confine(List<Confinement> all) throws IOException {
        var next = new Wanted(wanted.settings, wanted.redirection, Optional.of(List.copyOf(all)));
        if (all.isEmpty() && !rules.hasTenants(loaded)) {
            wanted = next;
        }
        change(next);
    }

    private void change(Wanted next) throws IOException {
        if (!next.equals(wanted)) {
            load(next);
        }
    }

    /// Starts no process unless the host's forwarding has changed.
    void followForwarding() throws IOException {
        if (forwarding.isRouter() != isRouter) {
            load();
        }
        forwarding.enable();
    }

    /// @return whether another program had changed the rules
    boolean restore() throws IOException {
        String ruleset = ruleset();
        String own = rules.ownOf(ruleset);
        boolean isDamaged = !own.equals(loaded) || !rules.areAmong(own);
        if (isDamaged) {
            load();
        }
        followForwarding();
        hasDocker = DockerRules.isDockerIn(ruleset);
        if (hasDocker) {
            docker.add();
        }
        return isDamaged;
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
        tools.nft(rules.none() + rules.noTenants());
    }
}
