package network.mycelium.containers.provider.remote;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import network.mycelium.containers.provider.driver.ExternalContainer;
import network.mycelium.containers.provider.driver.TaskReport;
import network.mycelium.containers.provider.ssh.LocalContainers;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.log.LogQuery;
import network.mycelium.containers.runtime.session.Attached;
import network.mycelium.containers.runtime.session.Exec;
import network.mycelium.containers.runtime.session.ExecSpec;
import network.mycelium.node.login.LoginPlace.Screen;

/// Does what was asked, with a container of this node.
final class LocalWork {
    private static final Logger LOG = System.getLogger(LocalWork.class.getName());

    private static final int BUFFER = 8 << 10;

    /// Whatever runs of a deployment runs on other nodes.
    static final int ELSEWHERE = 1;
    /// How often a container is looked for that takes another one's place.
    private static final Duration LOOK = Duration.ofMillis(100);

    private LocalWork() {}

    /// Returns when it is done, or the caller goes.
    ///
    /// @return the program's exit code, 0 for a log; [#ELSEWHERE] for one that is followed, if its container is not
    ///     here any more
    /// @throws RuntimeFault with what was wrong, for people
    static int run(LocalContainers replicas, LocalMachines machines, ContainerRequest request, Streams caller)
            throws RuntimeFault, IOException, InterruptedException {
        if (request.isRestart()) {
            return restart(replicas, request.container());
        }
        var containers = new CompanionLookup(replicas);
        if (containers.lacks(request.container())) {
            throw new RuntimeFault("%s is neither an init container nor a sidecar. See `container list`"
                    .formatted(request.container()));
        }
        if (!request.changes()
                && !request.status()
                && containers.find(request.container()).isEmpty()) {
            Optional<byte[]> saved =
                    replicas.savedLog(request.container(), new LogQuery(request.since(), request.tail(), false));
            if (saved.isPresent()) {
                caller.out().write(saved.get());
                return 0;
            }
        }
        if (request.follow() && !request.attach()) {
            return follow(containers, request, caller.out());
        }
        if (request.machine().size() == 2 && request.machine().getFirst().equals("export")) {
            machines.export(request.container(), request.machine().getLast(), caller.out());
            return 0;
        }
        if (!request.machine().isEmpty()) {
            caller.out()
                    .write(machines.run(request.container(), request.machine()).getBytes(StandardCharsets.UTF_8));
            return 0;
        }
        Container container = containers.find(request.container()).orElseThrow(() -> missing(request.container()));
        if (request.status()) {
            caller.out().write(TaskReport.of(container).toBytes());
            return 0;
        }
        if (request.port() > 0) {
            PortRelay.run(container, request.port(), caller);
            return ContainerRequest.FORWARDED;
        }
        if (request.attach()) {
            return attach(container, caller);
        }
        if (!request.isExec()) {
            try (InputStream log = container.logs(new LogQuery(request.since(), request.tail(), false))) {
                log.transferTo(caller.out());
            }
            return 0;
        }
        try (Exec exec = container.exec(spec(request))) {
            caller.window().follow(now -> exec.resize(size(now)));
            Thread input = copy("in", caller.in(), exec.in(), true, () -> {});
            // Who hears nothing of it any more has gone.
            Thread output = copy("out", exec.out(), caller.out(), false, exec::close);
            Thread errors = copy("errors", exec.err(), caller.error(), false, exec::close);
            // Not by reading: no interrupt ends that, and the program would run on for a caller who is gone.
            int code = exec.waitFor();
            output.join();
            errors.join();
            input.interrupt();
            return code;
        }
    }

    private static int restart(LocalContainers replicas, String name) throws RuntimeFault {
        if (!replicas.replace(name)) {
            throw missing(name);
        }
        return 0;
    }

    /// Callers also ask the node on which a replica waits to start.
    private static RuntimeFault missing(String name) {
        return new RuntimeFault("%s has no running container. `container services` says why".formatted(name));
    }

    /// Reads a container's log as it comes, and those of all that take its place here.
    private static int follow(LocalContainers containers, ContainerRequest request, OutputStream out)
            throws RuntimeFault, IOException, InterruptedException {
        var query = new LogQuery(request.since(), request.tail(), true);
        String last = "";
        InputStream log = null;
        try {
            while (true) {
                Optional<Container> now = containers.find(request.container());
                // A container that restarted under the same ID writes to the same log.
                if (now.isPresent() && !now.get().id().equals(last)) {
                    if (log != null) {
                        log.close();
                        query = LogQuery.ALL.following();
                    }
                    last = now.get().id();
                    log = now.get().logs(query);
                }
                if (log != null) {
                    log.transferTo(out);
                }
                if (!containers.expects(request.container())) {
                    // One that has done its work stays until its deployment goes.
                    return containers.find(request.container()).isPresent() ? 0 : ELSEWHERE;
                }
                Thread.sleep(LOOK);
            }
        } finally {
            if (log != null) {
                log.close();
            }
        }
    }

    /// Until the program ends, or the caller has enough.
    private static int attach(Container container, Streams caller) throws RuntimeFault, IOException {
        if (!(container instanceof ExternalContainer) && !container.spec().input()) {
            throw new RuntimeFault(
                    "%s has no standard input. Set \"input\": true in its deployment, or follow its output with `container logs -f`"
                            .formatted(container.id()));
        }
        try (Attached attached = container.attach()) {
            Thread input = copy("typed", caller.in(), attached.in(), false, () -> {});
            try {
                attached.out().transferTo(caller.out());
            } finally {
                input.interrupt();
            }
            return 0;
        }
    }

    private static ExecSpec spec(ContainerRequest request) {
        Map<String, String> environment =
                request.screen().map(screen -> Map.of("TERM", screen.type())).orElse(Map.of());
        return new ExecSpec(
                request.command(), environment, "", "", request.screen().map(LocalWork::size));
    }

    private static ExecSpec.Size size(Screen screen) {
        return new ExecSpec.Size(screen.columns(), screen.rows());
    }

    /// On a thread of the machine: reading from a process holds one.
    ///
    /// @param close whether the other side is told of the end
    /// @param refused called if the other side takes nothing more
    private static Thread copy(String name, InputStream from, OutputStream to, boolean close, Runnable refused) {
        return Thread.ofPlatform().daemon().name("exec-" + name).start(() -> {
            try {
                byte[] buffer = new byte[BUFFER];
                for (int n; (n = from.read(buffer)) >= 0; ) {
                    pass(buffer, n, to, refused);
                }
                if (close) {
                    to.close();
                }
            } catch (IOException e) {
                // One side has closed its stream. The exit code reports the outcome.
                LOG.log(Level.DEBUG, "a program''s {0} ended: {1}", name, e.getMessage());
            }
        });
    }

    private static void pass(byte[] buffer, int length, OutputStream to, Runnable refused) throws IOException {
        boolean done = false;
        try {
            to.write(buffer, 0, length);
            // Somebody types, and waits for the answer.
            to.flush();
            done = true;
        } finally {
            if (!done) {
                refused.run();
            }
        }
    }
}
