package network.mycelium.containers.runtime;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import network.mycelium.containers.runtime.log.Logs;
import network.mycelium.containers.runtime.oci.Config;
import network.mycelium.containers.runtime.session.Attached;
import network.mycelium.containers.runtime.session.ContainerFiles;
import network.mycelium.containers.runtime.session.Exec;
import network.mycelium.containers.runtime.session.ExecSpec;
import network.mycelium.containers.runtime.session.RuncExec;
import network.mycelium.containers.runtime.spec.ContainerSpec;
import network.mycelium.containers.runtime.supervise.ContainerHost;
import network.mycelium.containers.runtime.supervise.ContainerPaths;

/// What people do in one running container.
record Sessions(ContainerHost machine, ContainerPaths place, ContainerSpec spec) {
    Exec exec(ExecSpec what) throws RuntimeFault {
        return exec(what, false);
    }

    /// The exit code of a command; empty if it was killed after the timeout.
    OptionalInt run(List<String> command, Duration timeout) throws RuntimeFault, InterruptedException {
        var what = new ExecSpec(command, Map.of(), "", "", Optional.empty());
        try (RuncExec exec = exec(what, true)) {
            return exec.ends(timeout) ? OptionalInt.of(exec.waitFor()) : OptionalInt.empty();
        }
    }

    /// @param silent whether nobody reads what it writes
    private RuncExec exec(ExecSpec what, boolean silent) throws RuntimeFault {
        running();
        String name = "exec-" + UUID.randomUUID();
        Path process = place.state().resolve(name);
        Path pid = place.state().resolve(name + ".pid");
        try {
            // In a file, since it may have secrets, and all see a process's words.
            Files.writeString(process, new Config(spec, place.confinement()).exec(what));
            List<String> command = new ArrayList<>();
            spec.foreignNetwork().ifPresent(network -> command.addAll(List.of("nsenter", "--net=" + network)));
            command.addAll(machine.runc()
                    .command("exec", "--process", process.toString(), "--pid-file", pid.toString(), spec.id()));
            return RuncExec.start(command, what.terminal(), silent, List.of(process, pid));
        } catch (IOException e) {
            throw new RuntimeFault("Cannot run a command in " + spec.id() + ": " + e.getMessage(), e);
        }
    }

    Attached attach(Logs output) throws RuntimeFault {
        try {
            OutputStream in = spec.input()
                    ? Channels.newOutputStream(FileChannel.open(place.state().resolve("in"), StandardOpenOption.WRITE))
                    : new NoInput(spec.id());
            return new Attached(in, output);
        } catch (IOException e) {
            throw new RuntimeFault("The input of " + spec.id() + " cannot be opened: " + e.getMessage(), e);
        }
    }

    void copyIn(Path source, String target) throws RuntimeFault {
        try (var files = new ContainerFiles(running())) {
            files.copyIn(source, target);
        } catch (IOException e) {
            throw new RuntimeFault(source + " cannot be copied to " + spec.id() + ":" + target + ": " + e, e);
        }
    }

    void copyOut(String source, Path target) throws RuntimeFault {
        try (var files = new ContainerFiles(running())) {
            files.copyOut(source, target);
        } catch (IOException e) {
            throw new RuntimeFault(spec.id() + ":" + source + " cannot be copied to " + target + ": " + e, e);
        }
    }

    private long running() throws RuntimeFault {
        long pid = place.pid();
        if (pid == 0 || place.has("ended")) {
            throw new RuntimeFault(spec.id() + " does not run");
        }
        return pid;
    }

    private static final class NoInput extends OutputStream {
        private final String id;

        NoInput(String id) {
            this.id = id;
        }

        @Override
        public void write(int b) throws IOException {
            throw new IOException(id + " was started without input");
        }
    }
}
