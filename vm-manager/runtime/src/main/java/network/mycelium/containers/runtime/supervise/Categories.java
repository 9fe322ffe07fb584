package network.mycelium.containers.runtime.supervise;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.oci.Confinement.Labels;
import network.mycelium.containers.runtime.spec.ContainerSpec;

/// Gives each container a pair of MCS categories, which keeps it from the files and processes of the others. The
/// containers of a pod share a pair, as in Kubernetes, or they could not use each other's Unix sockets.
final class Categories {
    private static final int COUNT = 1024;
    private static final String OWNER = "categories-owner";

    private Categories() {}

    /// @param state the runtime directory, which the nodes of a host share
    static void assign(Path state, ContainerPaths place, ContainerSpec spec, Labels shared)
            throws RuntimeFault, IOException {
        String owner = spec.networkNamespace().orElse(place.state()).toString();
        Set<Labels> taken = new HashSet<>();
        for (ContainerPaths other : containers(state)) {
            if (other.read(OWNER).equals(owner) && other.labels().isPresent()) {
                record(place, owner, other.labels().get());
                return;
            }
            other.labels().ifPresent(taken::add);
        }
        // Seeded, so that a container that is created again has the same pair.
        var random = new Random(owner.hashCode());
        Labels labels;
        do {
            labels = draw(shared, random);
        } while (taken.contains(labels));
        record(place, owner, labels);
    }

    static Labels draw(Labels shared, Random random) {
        int[] pair = random.ints(0, COUNT).distinct().limit(2).sorted().toArray();
        String categories = ":c" + pair[0] + ",c" + pair[1];
        return new Labels(shared.process() + categories, shared.file() + categories);
    }

    /// A context without its categories.
    static String shared(String context) {
        return context.substring(0, context.lastIndexOf(':'));
    }

    private static void record(ContainerPaths place, String owner, Labels labels) throws RuntimeFault {
        place.mark(OWNER, owner);
        place.label(labels);
    }

    private static List<ContainerPaths> containers(Path state) throws IOException {
        var all = new ArrayList<ContainerPaths>();
        for (Path node : Folders.within(state)) {
            for (String kind : List.of(ContainerHost.CONTAINERS, ContainerHost.SINGLE_RUNS)) {
                try {
                    Folders.within(node.resolve(kind)).forEach(one -> all.add(new ContainerPaths(one, one, one)));
                } catch (NoSuchFileException _) {
                    // That runtime has just closed, so its categories are free.
                }
            }
        }
        return all;
    }
}
