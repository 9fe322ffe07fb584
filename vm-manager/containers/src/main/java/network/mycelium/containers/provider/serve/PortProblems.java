package network.mycelium.containers.provider.serve;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.containers.provider.directory.AnnouncedReplica;
import network.mycelium.spores.service.Directory;
import network.mycelium.spores.service.Registration;
import network.mycelium.spores.service.Service;

/// Shares with all nodes which ports this node cannot publish. One thread reports, and any may read.
final class PortProblems implements AutoCloseable {
    private static final String SERVICE = "unpublished.ports.containers";
    /// The attribute that stands for all services that did not fit.
    private static final String OTHERS = "*";

    private static final String CUT = "... see `node health` there";
    private static final int MAX_REASON = 180;
    private static final int MAX_BYTES = 600;

    private final Directory directory;
    private Map<String, String> reported = Map.of();
    private Optional<Registration> registration = Optional.empty();

    PortProblems(Directory directory) {
        this.directory = directory;
    }

    /// @param problems by the keys of services
    /// @throws IllegalStateException if this node's record is full
    void report(Map<String, String> problems) {
        if (problems.equals(reported)) {
            return;
        }
        Map<String, String> attributes = new HashMap<>();
        int bytes = 0;
        for (var each : problems.entrySet()) {
            String why = each.getValue().length() > MAX_REASON
                    ? each.getValue().substring(0, MAX_REASON - CUT.length()) + CUT
                    : each.getValue();
            bytes += each.getKey().length() + why.length();
            if (bytes > MAX_BYTES || attributes.size() == Service.MAX_ATTRIBUTES - 1) {
                attributes.put(OTHERS, "Cannot publish the ports of many services" + CUT);
                break;
            }
            attributes.put(each.getKey(), why);
        }
        close();
        if (!attributes.isEmpty()) {
            registration = Optional.of(directory.register(new Service(SERVICE, AnnouncedReplica.PROTOCOL, attributes)));
        }
        reported = problems;
    }

    /// Why nodes do not publish the ports of a service, by their peer IDs.
    Map<String, String> of(String key) {
        Map<String, String> problems = new TreeMap<>();
        directory.find(SERVICE).forEach(one -> {
            Map<String, String> attributes = one.service().attributes();
            Optional.ofNullable(attributes.getOrDefault(key, attributes.get(OTHERS)))
                    .ifPresent(why -> problems.put(one.node().toString(), why));
        });
        return problems;
    }

    @Override
    public void close() {
        registration.ifPresent(Registration::close);
        registration = Optional.empty();
        reported = Map.of();
    }
}
