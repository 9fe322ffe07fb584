package network.mycelium.containers.runtime.spec;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// A container as it is to run. Checked when it is made; immutable.
///
/// @param id 1 to 63 small letters, digits and hyphens; unique on the node
/// @param hostname what the program finds as its host's name; empty: the id
/// @param layers unpacked layers of the image, the lowest first; never written to, and kept by the caller while it runs
/// @param command the program and its arguments; a program without a slash is looked up in `PATH`
/// @param environment as the program sees it; `PATH` and `HOME` are added where they are missing
/// @param directory in which the program begins; empty: `/`
/// @param user empty: root; else `uid`, `uid:gid`, or names that the image's `/etc/passwd` and `/etc/group` know.
///     Each `+gid` after that is a further group
/// @param networkNamespace file of a prepared namespace; empty: one of its own, with nothing but a loopback
/// @param labels for the caller; the runtime only stores them
/// @param stopSignal a name (`TERM`, `SIGQUIT`) or a number
/// @param stopTimeout how long a program may take to end after its signal, before it is killed
/// @param fenceFile a [FenceFile]: after its deadline the container is frozen and killed, even if the node is dead
/// @param health when the program counts as healthy; empty: as long as it runs
/// @param input whether [network.mycelium.containers.runtime.Container#attach] can write to the program; if not, it
///              reads the end of its input at once
/// @param probes ignored if there is a `health`
public record ContainerSpec(
        String id,
        Optional<String> hostname,
        List<Path> layers,
        List<String> command,
        Map<String, String> environment,
        String directory,
        String user,
        Limits limits,
        List<Mount> mounts,
        Optional<Path> networkNamespace,
        Map<String, String> labels,
        Security security,
        Restart restart,
        String stopSignal,
        Duration stopTimeout,
        Optional<Path> fenceFile,
        Optional<Health> health,
        boolean input,
        Probes probes,
        Options options) {
    /// What an overlay of Linux takes at most is 500; images have 127 at most.
    public static final int MOST_LAYERS = 128;

    private static final Pattern LABEL = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");
    private static final Pattern HOSTNAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,63}");

    public ContainerSpec {
        if (!LABEL.matcher(id).matches()) {
            throw new IllegalArgumentException(
                    "A container's id must have 1 to 63 lowercase letters, digits and hyphens, not \"%s\""
                            .formatted(id));
        }
        if (!HOSTNAME.matcher(hostname.orElse(id)).matches()) {
            throw new IllegalArgumentException(
                    "A container's host name must have 1 to 64 letters, digits, dots and hyphens, not \"%s\""
                            .formatted(hostname.orElse(id)));
        }
        layers = List.copyOf(layers);
        command = List.copyOf(command);
        environment = Map.copyOf(environment);
        mounts = List.copyOf(mounts);
        labels = Map.copyOf(labels);
        if (layers.isEmpty() || layers.size() > MOST_LAYERS) {
            throw new IllegalArgumentException(
                    id + " has " + layers.size() + " layers; expected 1 to " + MOST_LAYERS + " layers");
        }
        if (command.isEmpty() || command.getFirst().isEmpty()) {
            throw new IllegalArgumentException(
                    id + " has no command: neither its image nor its specification sets one");
        }
        if (environment.keySet().stream().anyMatch(name -> name.isEmpty() || name.contains("="))) {
            throw new IllegalArgumentException(id + " has a variable whose name is empty or contains \"=\"");
        }
        if (stopTimeout.isNegative()) {
            throw new IllegalArgumentException(id + " has a negative stop grace period");
        }
    }

    /// The network namespace that must be entered before runc starts. runc 1.1 enters the user namespace first, and
    /// then has no rights over a network that was prepared outside of it.
    public Optional<Path> foreignNetwork() {
        return networkNamespace.filter(_ -> security.userNamespace());
    }

    /// The same with other devices, as when `gpu` has become a certain one.
    public ContainerSpec having(List<String> devices) {
        var changed = new Limits(limits.memoryBytes(), limits.processors(), limits.pids(), devices);
        return new ContainerSpec(
                id,
                hostname,
                layers,
                command,
                environment,
                directory,
                user,
                changed,
                mounts,
                networkNamespace,
                labels,
                security,
                restart,
                stopSignal,
                stopTimeout,
                fenceFile,
                health,
                input,
                probes,
                options);
    }

    /// Everything else as usual: see [Builder].
    public static Builder of(String id, List<Path> layers, List<String> command) {
        return new Builder(id, layers, command);
    }
}
