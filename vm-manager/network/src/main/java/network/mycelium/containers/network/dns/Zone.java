package network.mycelium.containers.network.dns;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import network.mycelium.containers.network.Replica;
import network.mycelium.containers.network.ServicePort;
import network.mycelium.containers.network.ServiceView;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;

/// All names of services at one moment. It never changes.
final class Zone {
    private static final String REVERSE = ".in-addr.arpa";
    private static final Pattern IPV4 = Pattern.compile("((25[0-5]|2[0-4]\\d|1?\\d?\\d)(\\.(?!$)|$)){4}");
    /// Seconds. It is short, because a service that is gone may come back elsewhere.
    private static final int TTL = 5;

    /// What has a name.
    ///
    /// @param targets its addresses, by their own names
    /// @param external the name that it stands for instead; empty for none
    private record Host(Map<String, InetAddress> targets, List<Integer> ports, String external) {
        Host and(Host other) {
            Map<String, InetAddress> all = new TreeMap<>(targets);
            all.putAll(other.targets);
            return new Host(all, ports, external);
        }
    }

    private final String suffix;
    private final Set<String> foreign;
    /// By names without `.svc.DOMAIN`.
    private final Map<String, Host> hosts = new HashMap<>();

    /// Names without an answer of their own, below which there are others: a resolver that hears that one of them is
    /// unknown need not ask for those.
    private final Set<String> above = new HashSet<>(Set.of(""));

    private final Map<String, String> pointers = new HashMap<>();
    private final Map<InetAddress, String> namespaces = new HashMap<>();

    /// A service's name wins over an alias, and an alias over a replica's host name.
    ///
    /// @param foreign the domains of imported services, such as `svc.acme.internal`
    Zone(String domain, Collection<ServiceView> services, Set<String> foreign) {
        this.foreign = foreign;
        suffix = ".svc." + domain;
        Map<String, Host> aliases = new HashMap<>();
        Map<String, Host> replicas = new HashMap<>();
        for (ServiceView service : services) {
            Host host = add(service);
            service.exposure()
                    .aliases()
                    .forEach(alias -> aliases.merge(alias + "." + service.namespace(), host, Host::and));
            addReplicas(service, replicas);
        }
        aliases.forEach(hosts::putIfAbsent);
        replicas.forEach(hosts::putIfAbsent);
    }

    private Host add(ServiceView service) {
        String key = service.key();
        String external = service.exposure().externalName();
        Host host = IPV4.matcher(external).matches()
                ? new Host(Map.of(key, InetAddress.ofLiteral(external)), ports(service), "")
                : new Host(targets(service), ports(service), external);
        hosts.put(key, host);
        pointers.put(reverse(service.address()), key);
        above.add(service.namespace());
        for (ServicePort port : service.ports()) {
            if (!port.name().isEmpty() && host.external().isEmpty()) {
                String name = "_%s._%s.%s"
                        .formatted(port.name(), port.protocol().name().toLowerCase(Locale.ROOT), key);
                hosts.put(name, new Host(host.targets(), List.of(number(service, port)), ""));
                above.add(name.substring(name.indexOf('.') + 1));
            }
        }
        return host;
    }

    /// A headless service has its ready replicas. While none is ready it has all, so that they can find each other.
    private static Map<String, InetAddress> targets(ServiceView service) {
        if (!service.exposure().headless()) {
            return Map.of(service.key(), service.address());
        }
        Map<String, InetAddress> targets = new TreeMap<>();
        for (Replica replica : service.replicas()) {
            if (replica.serving()) {
                replica.address().ifPresent(address -> targets.put(replica.name() + "." + service.key(), address));
            }
        }
        if (targets.isEmpty()) {
            service.replicaAddresses().forEach((name, address) -> targets.put(name + "." + service.key(), address));
        }
        return targets;
    }

    private static List<Integer> ports(ServiceView service) {
        return service.ports().stream().map(port -> number(service, port)).toList();
    }

    /// The replicas of other services do not map this service's ports.
    private static int number(ServiceView service, ServicePort port) {
        return service.exposure().headless() && !service.ownsReplicas() ? port.target() : port.port();
    }

    private void addReplicas(ServiceView service, Map<String, Host> byHostName) {
        List<Integer> ports = ports(service);
        service.replicaAddresses().forEach((replica, address) -> {
            String name = replica + "." + service.key();
            var host = new Host(Map.of(name, address), ports, "");
            hosts.put(name, host);
            if (service.ownsReplicas()) {
                pointers.put(reverse(address), name);
                byHostName.put(replica + "." + service.namespace(), host);
            }
        });
        for (Replica replica : service.ownsReplicas() ? service.replicas() : List.<Replica>of()) {
            replica.container().ifPresent(address -> {
                pointers.put(reverse(address), replica.name() + "." + service.key());
                namespaces.put(address, service.namespace());
            });
        }
    }

    private static String reverse(InetAddress address) {
        String[] parts = address.getHostAddress().split("\\.");
        return String.join(".", List.of(parts).reversed()) + REVERSE;
    }

    /// @param client who asks: a container's own namespace need not be named
    /// @param isHidden a name does not exist for this client if that holds of all its addresses
    /// @return empty if it is no name of ours
    Optional<Answer> answer(Question question, InetAddress client, Predicate<InetAddress> isHidden)
            throws TextParseException {
        Name owner = question.asked().getName();
        String name = question.name();
        String pointer = pointers.get(name);
        if (pointer != null && visible(pointer, isHidden) != null) {
            return Optional.of(
                    question.type() == Type.PTR || question.type() == Type.ANY
                            ? new Answer(
                                    Rcode.NOERROR,
                                    List.of(new PTRRecord(owner, DClass.IN, TTL, absolute(pointer))),
                                    List.of())
                            : Answer.of(Rcode.NOERROR));
        }
        boolean whole = name.endsWith(suffix) || name.equals(suffix.substring(1));
        String shorter = whole ? name.substring(0, Math.max(0, name.length() - suffix.length())) : name;
        Host host = whole ? visible(shorter, isHidden) : find(name, client, isHidden);
        if (host != null) {
            return Optional.of(answer(owner, question.type(), host));
        }
        if (whole && above.contains(shorter)) {
            return Optional.of(Answer.of(Rcode.NOERROR));
        }
        if (isForeign(name)) {
            return Optional.of(Answer.of(above.contains(name) ? Rcode.NOERROR : Rcode.NXDOMAIN));
        }
        // Nobody outside knows a name of one word, or ours.
        boolean ours = whole || name.indexOf('.') < 0 || name.endsWith(suffix.substring(".svc".length()));
        return ours ? Optional.of(Answer.of(Rcode.NXDOMAIN)) : Optional.empty();
    }

    private boolean isForeign(String name) {
        return foreign.stream().anyMatch(domain -> name.endsWith("." + domain));
    }

    private Host find(String name, InetAddress client, Predicate<InetAddress> isHidden) {
        String shorter = name.endsWith(".svc") ? name.substring(0, name.length() - ".svc".length()) : name;
        Host host = visible(shorter, isHidden);
        return host != null ? host : visible(shorter + "." + namespaces.getOrDefault(client, "default"), isHidden);
    }

    /// An external name stays, because it may lead to the internet.
    private Host visible(String name, Predicate<InetAddress> isHidden) {
        Host host = hosts.get(name);
        boolean hides = host != null
                && host.external().isEmpty()
                && !host.targets().isEmpty()
                && host.targets().values().stream().allMatch(isHidden);
        return hides ? null : host;
    }

    private Name absolute(String name) throws TextParseException {
        return Name.fromString(isForeign(name) ? name : name + suffix, Name.root);
    }

    private Answer answer(Name owner, int type, Host host) throws TextParseException {
        if (!host.external().isEmpty()) {
            var alias = new CNAMERecord(owner, DClass.IN, TTL, Name.fromString(host.external(), Name.root));
            return new Answer(Rcode.NOERROR, List.of(alias), List.of());
        }
        List<Record> records = new ArrayList<>();
        List<Record> more = new ArrayList<>();
        if (type == Type.A || type == Type.ANY) {
            host.targets().values().stream()
                    .distinct()
                    .forEach(address -> records.add(new ARecord(owner, DClass.IN, TTL, address)));
        }
        if (type == Type.SRV || type == Type.ANY) {
            for (var each : host.targets().entrySet()) {
                Name target = absolute(each.getKey());
                // Priority 0, weight 1: all targets are equal.
                host.ports().forEach(port -> records.add(new SRVRecord(owner, DClass.IN, TTL, 0, 1, port, target)));
                more.add(new ARecord(target, DClass.IN, TTL, each.getValue()));
            }
        }
        return new Answer(Rcode.NOERROR, records, records.isEmpty() ? List.of() : more);
    }
}
