package network.mycelium.containers.runtime.supervise;

import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.oci.Confinement.Labels;
import network.mycelium.containers.runtime.spec.ContainerSpec;

/// Decides which containers get SELinux labels. Thread-safe.
final class Selinux {
    /// Runs a container with labels.
    interface Trial {
        /// @return what the policy denied it; empty if nothing
        /// @throws RuntimeFault if no container runs, with or without labels
        Optional<String> problem(ContainerHost machine, Labels shared) throws RuntimeFault, IOException;
    }

    private static final System.Logger LOG = System.getLogger(Selinux.class.getName());
    private static final String MODULE = "mycelium.cil";

    private final SelinuxPolicy policy;
    private final Trial trial;
    /// The obstacles to labels that were logged.
    private final Set<String> logged = new HashSet<>();
    /// The state of the policy in which the trial ran; null before.
    private byte[] tried;

    private volatile Optional<String> denied = Optional.empty();

    Selinux(SelinuxPolicy policy, Trial trial) {
        this.policy = policy;
        this.trial = trial;
    }

    /// Records the labels of a new container in its directory, unless it must run without.
    synchronized void assign(ContainerHost machine, ContainerPaths place, ContainerSpec spec)
            throws RuntimeFault, IOException {
        Optional<Labels> shared = policy.labels();
        if (shared.isEmpty() || !isUsable(machine, shared.get())) {
            return;
        }
        // QEMU and the probe run the host's programs, whose labels nobody should change.
        if (!spec.security().appArmor() || MountLabels.hasHostPrograms(spec)) {
            return;
        }
        Optional<String> obstacle = new MountLabels(machine, shared.get().file()).obstacle(spec);
        if (obstacle.isEmpty()) {
            Categories.assign(machine.settings().state(), place, spec, shared.get());
        } else if (logged.add(obstacle.get())) {
            LOG.log(Level.WARNING, "{0} runs without an SELinux label: {1}", spec.id(), obstacle.get());
        }
    }

    /// Tries again after each change of the policy or of its mode.
    private boolean isUsable(ContainerHost machine, Labels shared) throws RuntimeFault, IOException {
        byte[] state = policy.state();
        if (!Arrays.equals(state, tried)) {
            Optional<String> problem = trial.problem(machine, shared);
            if (problem.isPresent()) {
                String text = "containers get no SELinux label, because the policy does not let one work (%s)%s"
                        .formatted(problem.get(), policy.isReference() ? "; run " + offer(machine) : "");
                LOG.log(Level.WARNING, "Containers run, but {0}", text);
                problem = Optional.of(text);
            }
            denied = problem;
            tried = state;
        }
        return denied.isEmpty();
    }

    /// The policy belongs to the host's owner, so the node only offers the module.
    ///
    /// @return the commands that install it; `semodule` may not read the runtime directory
    private static String offer(ContainerHost machine) throws IOException {
        try (InputStream in = Selinux.class.getResourceAsStream(MODULE)) {
            Path file = Files.write(machine.settings().state().resolve(MODULE), in.readAllBytes());
            return "cp %s /root; semodule -i /root/%s".formatted(file, MODULE);
        }
    }

    /// Says why containers get no labels on a host with SELinux.
    Optional<String> warning() {
        if (policy.isEnabled() && policy.labels().isEmpty()) {
            return Optional.of("containers get no SELinux label, because the policy has no container types; install"
                    + " container-selinux, or selinux-policy-default of Debian 13 or later");
        }
        return denied;
    }

    /// The reference policy lets no Java process start a transient unit of systemd.
    boolean permitsScopes() {
        return !policy.isReference();
    }

    /// What precedes runc and `mount` on a command line. The reference policy would move them from a service's domain
    /// into confined ones, which cannot use the node's files.
    List<String> launcher() throws IOException {
        return policy.isReference() ? List.of("runcon", policy.ownContext()) : List.of();
    }
}
