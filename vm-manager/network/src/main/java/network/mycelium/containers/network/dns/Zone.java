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
import network.mycelium.containers.network.Replica;
import network.mycelium.containers.network.ServicePort;
import network.mycelium.containers.network.ServiceView;
import org.xbill.DNS.ARecord;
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
    /// Seconds. It is short, because a service that is gone may come back elsewhere.
    private static final int TTL = 5;

    /// What has a name: an address, and ports if it is a service or one of its ports.
    private record Host(InetAddress address, List<ServicePort> ports, String target) {}

    private final String suffix;
    /// By names without `.svc.DOMAIN`.
    private final Map<String, Host> hosts = new HashMap<>();

    /// Names without an answer of their own, below which there are others: a resolver that hears that one of them is
    /// unknown need not ask for those.
    private final Set<String> above = new HashSet<>(Set.of(""));

    private final Map<String, String> pointers = new HashMap<>();
    private final Map<InetAddress, String> namespaces = new HashMap<>();

    Zone(String domain, Collection<ServiceView> services) {
        suffix = ".svc." + domain;
        services.forEach(this::add);
    }

    private void add(ServiceView service) {
        String key = service.key();
        put(key, service.address(), service.ports());
        above.add(service.namespace());
        for (ServicePort port : service.ports()) {
            if (!port.name().isEmpty()) {
                String name = "_%s._%s.%s"
                        .formatted(port.name(), port.protocol().name().toLowerCase(Locale.ROOT), key);
                hosts.put(name, new Host(service.address(), List.of(port), key));
                above.add(name.substring(name.indexOf('.') + 1));
            }
        }
        for (Replica replica : service.replicas()) {
            String name = replica.name() + "." + key;
            replica.address().ifPresent(address -> put(name, address, service.ports()));
            replica.container().ifPresent(address -> {
                pointers.put(reverse(address), name);
                namespaces.put(address, service.namespace());
            });
        }
    }

    private void put(String name, InetAddress address, List<ServicePort> ports) {
        hosts.put(name, new Host(address, ports, name));
        pointers.put(reverse(address), name);
    }

    private static String reverse(InetAddress address) {
        String[] parts = address.getHostAddress().split("\\.");
        return String.join(".", List.of(parts).reversed()) + REVERSE;
    }

    /// @param client who asks: a container's own namespace need not be named
    /// @return empty if it is no name of ours
    Optional<Answer> answer(Question question, InetAddress client) throws TextParseException {
        Name owner = question.asked().getName();
        String name = question.name();
        String pointer = pointers.get(name);
        if (pointer != null) {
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
        Host host = whole ? hosts.get(shorter) : find(name, client);
        if (host != null) {
            return Optional.of(answer(owner, question.type(), host));
        }
        if (whole && above.contains(shorter)) {
            return Optional.of(Answer.of(Rcode.NOERROR));
        }
        // Nobody outside knows a name of one word, or ours.
        boolean ours = whole || name.indexOf('.') < 0 || name.endsWith(suffix.substring(".svc".length()));
        return ours ? Optional.of(Answer.of(Rcode.NXDOMAIN)) : Optional.empty();
    }

    private Host find(String name, InetAddress client) {
        String shorter = name.endsWith(".svc") ? name.substring(0, name.length() - ".svc".length()) : name;
        Host host = hosts.get(shorter);
        return host != null ? host : hosts.get(shorter + "." + namespaces.getOrDefault(client, "default"));
    }

    private Name absolute(String name) throws TextParseException {
        return Name.fromString(name + suffix, Name.root);
    }

    private Answer answer(Name owner, int type, Host host) throws TextParseException {
        List<Record> records = new ArrayList<>();
        List<Record> more = new ArrayList<>();
        if (type == Type.A || type == Type.ANY) {
            records.add(new ARecord(owner, DClass.IN, TTL, host.address()));
        }
        if (type == Type.SRV || type == Type.ANY) {
            Name target = absolute(host.target());
            // Priority 0, weight 1: there is no other target.
            host.ports().forEach(port -> records.add(new SRVRecord(owner, DClass.IN, TTL, 0, 1, port.port(), target)));
            more.add(new ARecord(target, DClass.IN, TTL, host.address()));
        }
        return new Answer(Rcode.NOERROR, records, records.isEmpty() ? List.of() : more);
    }
}
