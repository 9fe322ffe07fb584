package network.mycelium.containers.provider.directory;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.provider.directory.entry.ReplicaEntry;
import network.mycelium.spores.service.Instance;
import network.mycelium.spores.service.Service;

/// A container that serves, as its node tells all others.
///
/// @param node its peer id
/// @param name as `nginx-2`
/// @param number which replica it is, from 1; 0 if that is not told
/// @param revision of the deployment that it was made from; 0 if that is not told
public record AnnouncedReplica(String node, String name, int number, long revision) {
    /// The protocol by which other nodes reach it.
    public static final String PROTOCOL = ReplicaEntry.PROTOCOL;

    /// Its entry in the directory.
    public static Service service(Deployment deployment, int number) {
        return new Service(deployment.key(), PROTOCOL, attributes(deployment, number));
    }

    /// What is told, as attributes of the service.
    public static Map<String, String> attributes(Deployment deployment, int number) {
        Map<String, String> attributes = new HashMap<>();
        // Only this form can be packed. Readers apply `setup.replicaName` themselves.
        attributes.put(ReplicaEntry.NAME, deployment.replicaName(deployment.name(), number));
        attributes.put(ReplicaEntry.NUMBER, Integer.toString(number));
        attributes.put(ReplicaEntry.REVISION, Long.toString(deployment.revision()));
        if (!deployment.uid().isEmpty()) {
            attributes.put(ReplicaEntry.UID, deployment.uid());
        }
        return attributes;
    }

    /// Those of a deployment. What is told still of one that had its name before does not count.
    ///
    /// @param found what the directory has under its key
    public static List<AnnouncedReplica> of(Deployment deployment, List<Instance> found) {
        return found.stream()
                // Nodes of versions before this one tell none.
                .filter(one -> one.service()
                        .attributes()
                        .getOrDefault(ReplicaEntry.UID, deployment.uid())
                        .equals(deployment.uid()))
                .map(one -> read(deployment, one))
                .toList();
    }

    private static AnnouncedReplica read(Deployment deployment, Instance one) {
        Map<String, String> attributes = one.service().attributes();
        int number = (int) ReplicaEntry.number(attributes, ReplicaEntry.NUMBER, 9);
        return new AnnouncedReplica(
                one.node().toString(),
                deployment.setup().replicaName().isEmpty()
                        ? attributes.getOrDefault(ReplicaEntry.NAME, deployment.name())
                        : deployment.replicaName(number),
                number,
                ReplicaEntry.number(attributes, ReplicaEntry.REVISION, 18));
    }
}
