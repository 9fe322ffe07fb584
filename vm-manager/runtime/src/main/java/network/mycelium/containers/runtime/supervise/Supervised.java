package network.mycelium.containers.runtime.supervise;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.namespace.FirstLine;
import network.mycelium.containers.runtime.namespace.StagedMounts;
import network.mycelium.containers.runtime.spec.ContainerSpec;
import network.mycelium.containers.runtime.spec.FenceFile;
import network.mycelium.files.FileTrees;
import network.mycelium.support.deadline.Polling;
import network.mycelium.support.deadline.ProcessTimeout;
import network.mycelium.support.deadline.ProgressDeadline;

/// One run of a container's program, from its start to its end, with the process that looks after it.
public record Supervised(ContainerHost machine, ContainerPaths place, ContainerSpec spec, ProcessHandle supervisor) {
    private static final Duration LONGEST_START = Duration.ofSeconds(60);
    private static final String KILL = "KILL";
    private static final Duration TO_DIE = Duration.ofSeconds(20);
    /// What a shell says if there is no such program.
    private static final int NOT_FOUND = 127;

    private static final Duration FIRST_POLL = Duration.ofMillis(1);
    private static final Duration LAST_POLL = Duration.ofMillis(100);

    /// Returns when the program runs, or has run already.
    public static Supervised start(ContainerHost machine, ContainerPaths place, ContainerSpec spec)
            throws RuntimeFault {
        if (spec.fenceFile().isPresent()
                && FenceFile.left(spec.fenceFile().get()).isZero()) {
            throw new RuntimeFault(spec.id() + " does not start: its fence has ended");
        }
        try {
            for (String mark : List.of("pid", "ended", "fenced", "runc.log")) {
                java.nio.file.Files.deleteIfExists(place.state().resolve(mark));
            }
            if (place.profile().isPresent()) {
                // The host may have unloaded it since the last run. If it stays so, runc refuses the start.
                var _ = machine.modules().loadProfile(machine.state());
            }
            place.relabel(spec, machine);
            Process process = place.isStaged()
                    ? superviseStaged(machine, place, spec)
                    : machine.supervise("run", place.state(), ContainerPaths.layers(spec));
            var run = new Supervised(machine, place, spec, process.toHandle());
            run.awaitProgram();
            return run;
        } catch (IOException e) {
            throw new RuntimeFault(spec.id() + " cannot be started: " + e.getMessage(), e);
        }
    }

    /// The supervisor writes a line when its stage is ready, and continues when it reads one.
    private static Process superviseStaged(ContainerHost machine, ContainerPaths place, ContainerSpec spec)
            throws IOException {
        Process process = machine.supervisor("run", place.state(), ContainerPaths.layers(spec))
                .redirectError(place.state().resolve("supervisor.log").toFile())
                .start();
        try (InputStream _ = process.getInputStream();
                OutputStream proceed = process.getOutputStream()) {
            if (FirstLine.of(process, "mount", LONGEST_START).isPresent()) {
                StagedMounts.stage(spec, place.state(), process.pid());
                proceed.write('\n');
            }
        }
        return process;
    }

    /// The run that an earlier process of this node began.
    ///
    /// @return null if nobody looks after it any more
    public static Supervised find(ContainerHost machine, ContainerPaths place, ContainerSpec spec) {
        String known = place.read("supervisor");
        return machine.supervisors("run", place.state()).stream()
                .filter(process -> known.isEmpty() || known.equals(Long.toString(process.pid())))
                .findFirst()
                .map(process -> new Supervised(machine, place, spec, process))
                .orElse(null);
    }

    private void awaitProgram() throws RuntimeFault {
        ProgressDeadline.Wait settled =
                new Polling(FIRST_POLL, LAST_POLL).until(() -> place.has("pid") || !supervisor.isAlive());
        try {
            if (!new ProcessTimeout(LONGEST_START).await(supervisor, settled)) {
                clear();
                throw new RuntimeFault("%s cannot be started: runc made no progress for %d s"
                        .formatted(spec.id(), LONGEST_START.toSeconds()));
            }
        } catch (InterruptedException e) {
            // Nobody would know of the container if this call ended before its start.
            try {
                awaitProgram();
            } finally {
                Thread.currentThread().interrupt();
            }
        }

        if (!place.has("pid")) {
            throw new RuntimeFault(spec.id() + " cannot be started: " + reason());
        }
    }

    private String reason() {
        if (place.has("fenced")) {
            return "its fence has ended";
        }
        String fault = place.fault();
        ContainerPaths.End end = place.end();
        if (fault.isEmpty() && end != null && end.code() == NOT_FOUND) {
            return "the program " + machine.runc().program() + " is not on this host; install runc";
        }
        if (place.isStaged() && fault.startsWith("mount: ") && fault.contains("wrong fs type")) {
            return "a user namespace requires Linux 5.19 or later: " + fault;
        }
        if (fault.contains("error setting rlimit")) {
            return fault + "; lower \"ulimits\", or raise the limits of the node's service";
        }
        return fault.isEmpty()
                ? place.read("supervisor.log").lines().findFirst().orElse("runc reported no reason")
                : fault;
    }

    /// Blocks until the program has ended.
    ///
    /// @return null if its supervisor was killed, so that nobody knows how it ended; it has then been killed, too
    public ContainerPaths.End await() throws RuntimeFault {
        try {
            supervisor.onExit().get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("Unexpected failure while waiting for a container", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RuntimeFault("Interrupted while waiting for " + spec.id() + " to exit", e);
        }
        ContainerPaths.End end = place.end();
        if (end == null) {
            clear();
        }
        return end;
    }

    /// Ends the program: its stop signal, if it would hear it, then SIGKILL.
    public void end(Duration grace) throws RuntimeFault {
        // An init waits for signals in a way that its status does not show.
        boolean asked = spec.options().init() || Hearing.hears(place.pid(), spec.stopSignal());
        for (String signal : asked ? List.of(spec.stopSignal(), KILL) : List.of(KILL)) {
            try {
                machine.runc().kill(spec.id(), signal);
            } catch (RuntimeFault e) {
                // It has ended meanwhile; or it has not, and then the next means is at hand.
                if (!supervisor.isAlive()) {
                    return;
                }
            }
            if (ends(signal.equals(KILL) ? TO_DIE : grace)) {
                return;
            }
        }
        clear();
        if (!ends(TO_DIE)) {
            throw new RuntimeFault(
                    spec.id() + " does not exit, even after SIGKILL: a disk or device that it uses hangs");
        }
    }

    private boolean ends(Duration longest) throws RuntimeFault {
        try {
            ProgressDeadline.after(longest).get(supervisor.onExit());
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException("Unexpected failure while waiting for a container", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RuntimeFault("Interrupted while stopping " + spec.id(), e);
        }
    }

    /// Kills whatever is left of a run.
    public void clear() throws RuntimeFault {
        clear(machine, place, spec.id());
    }

    /// Stops a container, also one of an earlier process, and removes everything but its logs.
    public static void remove(ContainerHost machine, ContainerPaths place, String id) throws RuntimeFault {
        try {
            clear(machine, place, id);
            machine.cgroups().remove(machine.group(id));
            FileTrees.delete(place.state());
            FileTrees.delete(place.own());
        } catch (IOException e) {
            throw new RuntimeFault("Files of " + id + " cannot be removed: " + e, e);
        }
    }

    public static void clear(ContainerHost machine, ContainerPaths place, String id) throws RuntimeFault {
        machine.runc().delete(id);
        machine.supervisors("run", place.state()).forEach(ProcessHandle::destroyForcibly);
    }
}
