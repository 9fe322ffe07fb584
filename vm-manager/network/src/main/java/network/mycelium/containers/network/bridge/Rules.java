package network.mycelium.containers.network.bridge;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The rules of a node's network, for `nft`.
///
/// @param name of its tables and its bridge
/// @param cables what the names of its containers' cables begin with
/// @param machines the device that leads to virtual machines
record Rules(String name, String cables, String machines) {
    private static final String TENANTS = "-tenants";

    /// No device has this address. Those of containers and bridges begin with 02:6d.
    private static final String NOBODY = "02:00:6d:79:00:00";

    /// For the namespace of a confined container. It addresses all frames to nobody, and only [#readdress] delivers
    /// them. So a `flush ruleset` on the host, which does not reach this table, cuts the container off.
    static final String FAIL_CLOSED = """
            table netdev mycelium
            delete table netdev mycelium
            table netdev mycelium {
              chain out {
                type filter hook egress device "eth0" priority 0;
                ether daddr set %s
              }
            }
            """.formatted(NOBODY);

    /// With `br_netfilter`, the frames of the host's own bridges pass here too.
    private static final String NO_ROUTER = """
            meta iifkind "bridge" meta oifkind "bridge" accept
            meta nfproto ipv4 iifname != "my-*" oifname != "my-*" drop""";

    /// Containers reach services and the outside, and nobody reaches them but this machine: each other's ports only
    /// through a service's address, where its policy counts. None speaks with another one's address.
    ///
    /// Virtual machines reach what containers do. They see this host and its containers by one address. There they
    /// answer and begin nothing, for those of all nodes come in.
    /// They ask their router for names, which is at the same address on each node.
    ///
    /// @param isRouter whether the host forwards for others too
    String all(Subnet containers, NetworkSettings settings, boolean isRouter) {
        return """
                table inet NAME {
                  chain names {
                    type nat hook prerouting priority -100;
                    iifname "MACHINES" ip daddr ROUTER udp dport 53 dnat ip to GATEWAY
                    iifname "MACHINES" ip daddr ROUTER tcp dport 53 dnat ip to GATEWAY
                  }
                  chain out {
                    type nat hook postrouting priority 100;
                    ip saddr CONTAINERS oifname != "my-*" masquerade
                    ip saddr SERVICES iifname "MACHINES" oifname != "my-*" masquerade
                    oifname "MACHINES" ip saddr != NODES masquerade
                  }
                  chain through {
                    type filter hook forward priority 0;
                    iifname "NAME" oifname "MACHINES" accept
                    iifname "MACHINES" oifname "NAME" ct state established,related accept
                    iifname { "NAME", "MACHINES" } oifname "my-*" drop
                    iifname { "NAME", "MACHINES" } OUTWARD
                    oifname "MACHINES" ct state established,related accept
                    oifname "MACHINES" drop
                    oifname "NAME" ct state established,related accept
                    oifname "NAME" drop
                    OTHERS
                  }
                  chain in {
                    type filter hook input priority 0;
                    iifname "lo" accept
                    iifname "MACHINES" ip daddr NODES ct state != { established, related } drop
                    iifname "my-*" accept
                    ip daddr SERVICES drop
                  }
                }
                table bridge NAME {
                  set known {
                    typeof meta iifname . ip saddr
                  }
                  chain in {
                    type filter hook prerouting priority -300;
                    iifname "CABLES*" ether type ip iifname . ip saddr != @known drop
                    iifname "CABLES*" ether type arp iifname . arp saddr ip != @known drop
                    iifname "CABLES*" ether type ip6 drop
                  }
                }
                """.replace("NAME", name)
                .replace("MACHINES", machines)
                .replace("ROUTER", settings.router().getHostAddress())
                .replace("GATEWAY", containers.address(1).getHostAddress())
                .replace("NODES", NetworkSettings.NODES.toString())
                .replace("CABLES", cables)
                .replace("CONTAINERS", containers.toString())
                .replace("SERVICES", settings.services().toString())
                .replace("OUTWARD", settings.outward() ? "accept" : "drop")
                .replace("OTHERS", isRouter ? "" : NO_ROUTER);
    }

    /// The table that confines tenants. It sees destinations before they are redirected to the proxy.
    String tenants(Subnet containers, NetworkSettings settings, List<EgressPolicy> all) {
        if (all.isEmpty()) {
            return noTenants();
        }
        var each = new StringBuilder();
        for (EgressPolicy one : all) {
            String sources = "ip saddr " + set(one.sources().stream().map(InetAddress::getHostAddress));
            if (!one.allowed().isEmpty()) {
                each.append("%s ip daddr %s accept\n".formatted(sources, set(one.allowed().stream())));
            }
            each.append(sources).append(" jump confined\n");
        }
        Stream<Subnet> own = Stream.of(settings.services(), settings.containers(), NetworkSettings.NODES);
        Stream<InetAddress> resolvers = Stream.of(containers.address(1), settings.router());
        return noTenants()
                + """
                table inet TABLE {
                  chain confined {
                    ip daddr RESOLVERS meta l4proto { tcp, udp } th dport 53 accept
                    fib daddr type != unicast reject with icmp type admin-prohibited
                    ip daddr CLOSED reject with icmp type admin-prohibited
                  }
                  chain tenants {
                    type filter hook prerouting priority -150;
                    iifname != { "NAME", "MACHINES" } accept
                    ct direction reply accept
                    ct state related accept
                    EACH
                  }
                }
                """.replace("TABLE", name + TENANTS)
                        .replace("NAME", name)
                        .replace("MACHINES", machines)
                        .replace("RESOLVERS", set(resolvers.map(InetAddress::getHostAddress)))
                        .replace("CLOSED", set(Stream.concat(Subnet.PRIVATE.stream(), own)))
                        .replace("EACH", each);
    }

    private static String set(Stream<?> elements) {
        return elements.map(Object::toString).distinct().collect(Collectors.joining(", ", "{ ", " }"));
    }

    String noTenants() {
        return "table inet %1$s\ndelete table inet %1$s\n".formatted(name + TENANTS);
    }

    /// The tables of [#all] in the output of `nft list ruleset`.
    String ownOf(String ruleset) {
        return tables(name, ruleset);
    }

    /// The table of [#tenants] in that output; empty if there is none.
    String tenantsOf(String ruleset) {
        return tables(name + TENANTS, ruleset);
    }

    private static String tables(String named, String ruleset) {
        return Pattern.compile("^table \\S+ %s \\{$.*?^}$".formatted(named), Pattern.MULTILINE | Pattern.DOTALL)
                .matcher(ruleset)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining("\n"));
    }

    /// Redirects what containers and VMs send to a service or replica to the node's proxy, unless a socket is bound to
    /// that very destination. The addresses of VMs are not local. TPROXY would lose its socket in `br_netfilter`.
    String redirection(Subnet services, InetSocketAddress proxy) {
        return """
                table inet NAME {
                  chain ports {
                    type nat hook prerouting priority -90;
                  }
                }
                flush chain inet NAME ports
                table inet NAME {
                  chain ports {
                    iifname != { "NAME", "MACHINES" } accept
                    ip daddr != SERVICES accept
                    socket wildcard 0 accept
                    meta nfproto ipv4 meta l4proto { tcp, udp } fib daddr type local dnat ip to PROXY
                  }
                }
                """.replace("NAME", name)
                .replace("MACHINES", machines)
                .replace("SERVICES", services.toString())
                .replace("PROXY", proxy.getAddress().getHostAddress() + ":" + proxy.getPort());
    }

    /// For the namespace of a container that has the address of its replica. That address is local on the host, and
    /// two containers share it during an update, so the host knows each by its address on the bridge.
    static String translation(InetAddress bridge, InetAddress own) {
        return """
                table ip mycelium {
                  chain in {
                    type nat hook prerouting priority -100;
                    ip daddr %1$s dnat to %2$s
                  }
                  chain out {
                    type nat hook postrouting priority 100;
                    oifname "eth0" snat to %1$s
                  }
                }
                """.formatted(bridge.getHostAddress(), own.getHostAddress());
    }

    /// @param tables the output of `nft list ruleset`
    boolean areAmong(String tables) {
        return tables.contains("table inet %s {".formatted(name))
                && tables.contains("table bridge %s {".formatted(name));
    }

    /// Takes them away, whether they are there or not.
    String none() {
        return """
                table inet NAME
                delete table inet NAME
                table bridge NAME
                delete table bridge NAME
                """.replace("NAME", name);
    }

    /// Delivers the frames of [#FAIL_CLOSED] to the bridge with this MAC address.
    String readdress(String bridge) {
        return "add rule bridge %s in iifname \"%s*\" ether daddr %s ether daddr set %s meta pkttype set host\n"
                .formatted(name, cables, NOBODY, bridge);
    }

    String know(String cable, InetAddress address) {
        return "add element bridge %s known { \"%s\" . %s }\n".formatted(name, cable, address.getHostAddress());
    }

    String forget(String cable, InetAddress address) {
        return "delete element bridge %s known { \"%s\" . %s }\n".formatted(name, cable, address.getHostAddress());
    }
}
