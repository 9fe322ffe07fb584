package network.mycelium.containers.network.bridge;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Notices that the host's own firewall cuts containers off. It judges by the effect, so it need not understand any
/// rule: the kernel counts their packets before and after all other chains. Not thread-safe.
///
/// A kind of traffic is blocked if some was tried since the host's rules last changed, and none has passed. So an owner
/// may block single destinations. A host without a firewall gets no counters.
final class HostFirewall {
    private static final Path LEGACY_TABLES = Path.of("/proc/net/ip_tables_names");
    private static final Path INTERFACES = Path.of("/proc/net/dev");
    private static final Pattern NODES_TABLE =
            Pattern.compile("^table \\S+ %s.*?^}\\n?".formatted(Names.BRIDGE), Pattern.MULTILINE | Pattern.DOTALL);
    private static final Pattern FILTER = Pattern.compile("type filter hook (input|forward) ");
    private static final Pattern OPEN_UFW = Pattern.compile("chain ufw-user-forward \\{[^}]*\"my-\\*\"");
    private static final Pattern CLOSED_IPTABLES = Pattern.compile("chain (INPUT|FORWARD) \\{\\n.*policy drop");

    private enum Traffic {
        DNS("input", "DNS queries", "iifname OURS ct state new ip daddr GATEWAY udp dport 53"),
        SERVICES("input", "connections to services", "iifname OURS ct state new ip daddr RANGE ip protocol != icmp"),
        OUTBOUND("forward", "outbound connections", "iifname OURS oifname != \"my-*\" ct state new"),
        REPLIES("forward", "replies from outside", "oifname OURS iifname != \"my-*\" ct state established");

        final String hook;
        final String words;
        final String match;

        Traffic(String hook, String words, String match) {
            this.hook = hook;
            this.words = words;
            this.match = match;
        }
    }

    private final Tools tools;
    private final Rules rules;
    private final Subnet range;
    private final String table;

    /// The rules of other programs, and the node's settings, for which the kernel counts.
    private String foreign = "";

    private Optional<NetworkSettings> counted = Optional.empty();
    private boolean isLegacy;
    private String lastTraffic = "";
    private Set<Traffic> blocked = Set.of();

    HostFirewall(Tools tools, Rules rules, Subnet range) {
        this.tools = tools;
        this.rules = rules;
        this.range = range;
        this.table = "inet %s-counters".formatted(rules.name());
    }

    /// Counts from zero if the host's rules have changed.
    ///
    /// @param ruleset the output of `nft --stateless list ruleset`
    void follow(String ruleset, NetworkSettings settings) throws IOException {
        String others = NODES_TABLE.matcher(ruleset).replaceAll("");
        isLegacy = hasLegacyFilter();
        var wanted = Optional.of(settings)
                .filter(_ -> isLegacy || FILTER.matcher(others).find());
        boolean isLoaded = ruleset.contains("table %s {".formatted(table));
        if (others.equals(foreign) && wanted.equals(counted) && isLoaded == wanted.isPresent()) {
            return;
        }
        counted = Optional.empty();
        if (isLoaded || wanted.isPresent()) {
            tools.nft(none() + wanted.map(this::counters).orElse(""));
        }
        foreign = others;
        counted = wanted;
        blocked = Set.of();
    }

    private boolean hasLegacyFilter() {
        try {
            return tools.read(LEGACY_TABLES).contains("filter");
        } catch (IOException _) {
            // The file comes with the kernel's module for them.
            return false;
        }
    }

    private String counters(NetworkSettings settings) {
        var chains = new StringBuilder();
        for (Traffic each : Traffic.values()) {
            // Without outward traffic, the node itself drops these.
            if (each != Traffic.OUTBOUND || settings.outward()) {
                chains.append(chain(each, "tried", -1000)).append(chain(each, "passed", 1000));
            }
        }
        return "table %s {\n%s}\n"
                .formatted(table, chains)
                .replace("OURS", "{ \"%s\", \"%s\" }".formatted(rules.name(), rules.machines()))
                .replace("GATEWAY", range.address(1).getHostAddress())
                .replace("RANGE", settings.services().toString());
    }

    private static String chain(Traffic traffic, String stage, int priority) {
        return "chain %s_%s {\ntype filter hook %s priority %d;\n%s counter\n}\n"
                .formatted(stage, traffic, traffic.hook, priority, traffic.match);
    }

    /// Starts a process only if containers or VMs have had traffic since the last call.
    Optional<Blockage> blockage() throws IOException {
        if (counted.isEmpty()) {
            return Optional.empty();
        }
        String traffic = tools.read(INTERFACES)
                .lines()
                .filter(line -> line.contains(rules.name()))
                .collect(Collectors.joining());
        if (!traffic.equals(lastTraffic)) {
            String listed = tools.run("", List.of(("nft list table " + table).split(" ")));
            blocked = EnumSet.allOf(Traffic.class);
            blocked.removeIf(each -> !hasCounted(listed, "tried_" + each) || hasCounted(listed, "passed_" + each));
            lastTraffic = traffic;
        }
        return blocked.isEmpty()
                ? Optional.empty()
                : Optional.of(new Blockage(
                        blocked.stream().map(each -> each.words).collect(Collectors.joining(", ")), remedy()));
    }

    private static boolean hasCounted(String listed, String chain) {
        return Pattern.compile("chain %s \\{\\n.*\\n.* packets [1-9]".formatted(chain))
                .matcher(listed)
                .find();
    }

    /// A host may have several firewalls, so one that has its rules already is passed over.
    private String remedy() {
        if (foreign.contains("table inet firewalld {") && !foreign.contains("\"my-*\" goto filter_IN_trusted")) {
            return "run `firewall-cmd --permanent --zone=trusted --add-interface=my-+; firewall-cmd --reload`";
        }
        if (foreign.contains("chain ufw-user-input {")
                && !OPEN_UFW.matcher(foreign).find()) {
            return "run `ufw allow in on my-+; ufw route allow in on my-+`";
        }
        if (isLegacy || CLOSED_IPTABLES.matcher(foreign).find()) {
            return "run `iptables -I INPUT -i my-+ -j ACCEPT; iptables -I FORWARD -i my-+ -j ACCEPT;"
                    + " iptables -I FORWARD -o my-+ -j ACCEPT`, and save the rules";
        }
        return "add `iifname \"my-*\" accept` to its chains input and forward,"
                + " and `oifname \"my-*\" accept` to its chain forward";
    }

    /// The commands that remove the counters, whether they are there or not.
    String none() {
        return "table %1$s\ndelete table %1$s\n".formatted(table);
    }
}
