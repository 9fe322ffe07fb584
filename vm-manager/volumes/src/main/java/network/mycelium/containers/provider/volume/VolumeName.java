package network.mycelium.containers.provider.volume;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.provider.directive.Directed;

/// The name of a volume on a node: `DEPLOYMENT_SOURCE`. Names of deployments have no underscore. A stateful replica has
/// its
/// instance in place of the deployment, and a shared volume has [Volume#sharedOwner].
public record VolumeName(String instance, String source) {
    private static final Pattern FORM = Pattern.compile("([a-z0-9][a-z0-9.-]*)_([A-Za-z0-9][A-Za-z0-9._-]*)");

    public static VolumeName of(Deployment deployment, Volume volume) {
        return new VolumeName(volume.owner(deployment), volume.source());
    }

    /// Empty for other names, such as that of a volume that is being restored.
    public static Optional<VolumeName> parse(String text) {
        Matcher parts = FORM.matcher(text);
        return parts.matches() ? Optional.of(new VolumeName(parts.group(1), parts.group(2))) : Optional.empty();
    }

    /// The namespace that shares it, or [Volume#GLOBAL]; empty if it belongs to one instance.
    public Optional<String> sharedIn() {
        return Volume.sharedIn(instance);
    }

    /// Whether it is a replicated disk of a VM, or was one.
    public boolean isVmDisk() {
        return source.startsWith(Volume.VM);
    }

    /// The key of its deployment's directive.
    public String key() {
        return Directed.COMPONENT + "/" + instance;
    }

    /// How a deployment mounts it; empty if it does not.
    public Optional<Volume> in(Deployment deployment) {
        return deployment.volumes().stream()
                .filter(one -> of(deployment, one).equals(this) && one.kind() != Volume.Kind.HOST)
                .findFirst();
    }

    @Override
    public String toString() {
        return instance + "_" + source;
    }
}
