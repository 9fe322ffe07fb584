package network.mycelium.testkit.hosts;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import network.mycelium.testkit.conditions.Condition;

/// A home router in a [RouterLab]: Linux with nftables. Its uplink is `eth0`, and its LAN is the bridge `lan`. It has
/// no
/// hairpinning, so its own hosts cannot reach each other at the public address.
public final class Router {
    /// A full cone remembers which host sent from which port. Forwarded ports, as of UPnP, pass as `dnat`.
    private static final String RULES = """
            table ip router {
              map cone { type inet_service : ipv4_addr; flags dynamic, timeout; timeout %ds; }
              chain input {
                type filter hook input priority filter;
                iifname eth0 ct state != { established, related } drop
              }
              chain forward {
                type filter hook forward priority filter; policy drop;
                %s
                ct state invalid drop
                tcp flags syn tcp option maxseg size set rt mtu
                oifname eth0 meta l4proto { tcp, udp } update @cone { th sport : ip saddr }
                iifname lan accept
                ct state { established, related } accept
                ct status dnat accept
              }
              chain inbound {
                type nat hook prerouting priority dstnat + 10;
                %s
              }
              chain outbound {
                type nat hook postrouting priority srcnat + 10;
                oifname eth0 masquerade %s
              }
            }
            """;

    private final Nat nat;
    private final Host device;
    private final RouterLab.Segment uplink;
    private final RouterLab.Segment lan;
    private final List<String> forwards = new ArrayList<>();
    private String address;
    private Duration mappingTimeout = Duration.ofHours(2);
    private boolean udpBlocked;

    Router(Nat nat, Host device, RouterLab.Segment uplink, RouterLab.Segment lan) throws IOException {
        this.nat = nat;
        this.device = device;
        this.uplink = uplink;
        this.lan = lan;
        this.address = device.address();
        set("ipv4/ip_forward", 1);
        apply();
    }

    /// Adds a host to the LAN.
    public Host host() throws IOException {
        Host host = lan.plug();
        host.placeBehind(device);
        return host;
    }

    /// Gives the router the uplink and the mapping timeout of [Condition#HOME] or [Condition#THIN]. Other conditions
    /// do not concern a router.
    public Router under(Condition... conditions) throws IOException {
        return under(Set.of(conditions));
    }

    /// @see #under(Condition...)
    public Router under(Set<Condition> conditions) throws IOException {
        var line = new HashSet<>(conditions);
        line.retainAll(Set.of(Condition.HOME, Condition.THIN));
        device.under(line);
        return line.isEmpty() ? this : mappingTimeout(Duration.ofSeconds(30));
    }

    /// Adds a second router to the LAN, for double NAT.
    public Router router(Nat inner) throws IOException {
        return lan.router(inner);
    }

    /// The present address of the uplink.
    public String publicAddress() {
        return address;
    }

    /// The default gateway of the hosts in the LAN.
    public String lanAddress() {
        return lan.gateway();
    }

    /// The router itself, to run programs on it or to disconnect its uplink.
    public Host device() {
        return device;
    }

    /// Forwards a TCP port to the same port of a host, as its owner would configure it.
    public Router forward(int port, Host host) throws IOException {
        forwards.add("iifname eth0 tcp dport %d dnat to %s".formatted(port, host.address()));
        return apply();
    }

    /// Forgets a mapping that carried no packet for this long. The default is two hours.
    public Router mappingTimeout(Duration timeout) throws IOException {
        mappingTimeout = timeout;
        return apply();
    }

    /// Drops all UDP between the LAN and the uplink, or ends that.
    public Router blockUdp(boolean blocked) throws IOException {
        udpBlocked = blocked;
        return apply();
    }

    /// Drops the packets of TCP connections whose mapping is gone. By default an outbound packet restores it, as on
    /// most routers that run Linux.
    public Router strict() throws IOException {
        set("netfilter/nf_conntrack_tcp_loose", 0);
        return this;
    }

    /// Kills the programs on the router, and forgets all mappings except those of [#forward].
    public void reboot() throws IOException {
        for (ProcessHandle process : device.processes()) {
            process.destroyForcibly();
            process.onExit().join();
        }
        device.run("nft", "flush ruleset");
        apply();
        device.run("conntrack", "-F");
    }

    /// Takes a new public address and forgets all connections, as after a reconnect to the provider.
    ///
    /// @return the new address
    public String changeAddress() throws IOException {
        address = uplink.nextAddress();
        uplink.assign(device, address);
        device.run("conntrack", "-F");
        return address;
    }

    private Router apply() throws IOException {
        List<String> inbound = new ArrayList<>(forwards);
        if (nat == Nat.FULL_CONE) {
            inbound.add("iifname eth0 meta l4proto { tcp, udp } dnat to th dport map @cone");
        }
        String rules = RULES.formatted(
                mappingTimeout.toSeconds(),
                udpBlocked ? "meta l4proto udp oifname eth0 drop; meta l4proto udp iifname eth0 drop" : "",
                String.join("\n", inbound),
                nat == Nat.SYMMETRIC ? "fully-random" : "");
        device.run("nft", "add table ip router; delete table ip router\n" + rules);
        set("netfilter/nf_conntrack_tcp_timeout_established", mappingTimeout.toSeconds());
        set("netfilter/nf_conntrack_udp_timeout_stream", Math.min(120, mappingTimeout.toSeconds()));
        return this;
    }

    /// These settings belong to the router's network namespace.
    private void set(String name, long value) throws IOException {
        device.run("sh", "-c", "echo %d >/proc/sys/net/%s".formatted(value, name));
    }
}
