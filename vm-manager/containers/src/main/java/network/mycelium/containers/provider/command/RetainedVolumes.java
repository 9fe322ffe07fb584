package network.mycelium.containers.provider.command;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.provider.volume.VolumeName;
import network.mycelium.containers.volumes.VolumeStore;
import network.mycelium.node.command.Shown;

/// Names the state of a copy by its use. Its record still calls a copy current that nothing will mount again.
///
/// @param deployments all that are signed, also with 0 replicas, with a stateful one as a whole
record RetainedVolumes(List<Deployment> deployments) {
    private static final String RETAINED = "retained";
    private static final List<String> USABLE = List.of("current", "in-sync", RETAINED);
    /// The names that Kubernetes objects are compiled to, which never change.
    private static final Pattern CLAIM = Pattern.compile("([a-z0-9-]+)-[0-9a-f]{6}");

    private static final Pattern WORKLOAD = Pattern.compile("[a-z0-9-]+-[0-9a-f]{5}(\\..*)?");

    /// @param state by the records
    /// @return a cell of `volume list`
    Object shown(VolumeName name, String state) {
        List<Deployment> owners =
                deployments.stream().filter(one -> owns(one, name)).toList();
        boolean isMounted = deployments.stream().anyMatch(one -> name.in(one).isPresent())
                || owners.stream()
                        .flatMap(one -> one.volumes().stream())
                        .anyMatch(volume -> !volume.shared() && volume.source().equals(name.source()));
        if (isMounted || !USABLE.contains(state)) {
            return state;
        }
        // After `undeploy`, the same deployment returns to its volume. A new claim gets another one.
        return claim(name)
                .<Object>map(claim -> new Shown("%s (claim %s)".formatted(RETAINED, claim), RETAINED))
                .orElse(owners.isEmpty() ? state : RETAINED);
    }

    /// Also the volumes of its stateful replicas.
    private static boolean owns(Deployment deployment, VolumeName name) {
        return name.instance().matches(Pattern.quote(deployment.instance()) + "(\\.\\d+)?");
    }

    private static Optional<String> claim(VolumeName name) {
        Matcher source = CLAIM.matcher(VolumeStore.original(name.source()));
        return source.matches()
                        && (name.sharedIn().isPresent()
                                || WORKLOAD.matcher(name.instance()).matches())
                ? Optional.of(source.group(1))
                : Optional.empty();
    }
}
