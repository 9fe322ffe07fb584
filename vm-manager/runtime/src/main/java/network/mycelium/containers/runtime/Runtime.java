package network.mycelium.containers.runtime;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import network.mycelium.containers.run.ContainerExit;
import network.mycelium.containers.run.ContainerRun;
import network.mycelium.containers.runtime.once.SingleRun;
import network.mycelium.containers.runtime.spec.Builder;
import network.mycelium.containers.runtime.spec.ContainerSpec;
import network.mycelium.containers.runtime.spec.SpecFile;
import network.mycelium.containers.runtime.supervise.ContainerHost;
import network.mycelium.containers.runtime.supervise.ContainerPaths;
import network.mycelium.containers.runtime.supervise.Supervised;
import network.mycelium.containers.runtime.supervise.Watchdog;

/// The containers of one node. Thread-safe.
///
/// They do not depend on this process: when it is killed they run on, log on, and end with their fences. The next one
/// on the same home finds them.
// What it is called wherever containers are spoken of; nobody here needs the other one.
@SuppressWarnings("AvoidCommonTypeNames")
public final class Runtime implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Runtime.class.getName());
    private static final Duration ROUND = Duration.ofSeconds(1);

    private final FileChannel lockFile;
    private final FileLock lock;
    private final Map<String, Managed> containers = new ConcurrentHashMap<>();
    private final Set<SingleRun> singleRuns = ConcurrentHashMap.newKeySet();
    private final List<Consumer<Event>> listeners = new CopyOnWriteArrayList<>();
    private final List<Container> found;
    private final Watchdog watchdog;
    private final Thread rounds;
    private volatile ContainerHost machine;
    private boolean closed;

    /// Takes over the containers that run already.
    ///
    /// @param home for what they write, and their logs; one process at a time may have it
    /// @throws RuntimeFault if another process has it, or files cannot be written
    public Runtime(Path home, Settings settings) throws RuntimeFault {
        try {
            machine = ContainerHost.at(home, settings);
            lockFile = FileChannel.open(
                    machine.home().resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            lock = lockFile.tryLock();
        } catch (OverlappingFileLockException | IOException e) {
            throw new RuntimeFault("Cannot store containers in " + home + ": " + e, e);
        }
        if (lock == null) {
            throw new RuntimeFault("Another process manages the containers in " + home);
        }
        watchdog = new Watchdog(machine);
        found = List.copyOf(adopt());
        rounds = Thread.ofVirtual().name("containers").start(this::goRound);
    }

    /// Whether containers run on this machine, found out by running one: some 100 ms.
    ///
    /// @param home as for a runtime; what is written there is removed again
    public static Probe probe(Path home) {
        return Probe.of(home, Settings.USUAL);
    }

    public static Probe probe(Path home, Settings settings) {
        return Probe.of(home, settings);
    }

    /// Names the limits and the confinement that this host does not give containers.
    public Optional<String> warning() {
        return machine.warning();
    }

    /// Records whose containers these are, for `remove-containers` of the Debian package.
    public void recordNode(String node) throws IOException {
        Files.writeString(machine.state().resolve("node"), node);
    }

    /// Runs new containers by another program from now on, of a name or a path as in [Settings].
    public void use(String program) {
        machine = machine.with(program);
    }

    /// Tells each listener what happens to containers by themselves, on a thread that it must not hold up.
    public void listen(Consumer<Event> listener) {
        listeners.add(listener);
    }

    /// The containers of an earlier runtime: running ones are adopted, and exited ones are restarted if their specs
    /// say so.
    public List<Container> found() {
        return found;
    }

    /// Those that are not removed, by their ids.
    public List<Container> containers() {
        return containers.values().stream()
                .sorted(Comparator.comparing(Container::id))
                .map(Container.class::cast)
                .toList();
    }

    /// Returns when the program runs; or has run, if it is quick.
    ///
    /// @throws RuntimeFault if it does not, or if there is a container with that id
    public Container start(ContainerSpec spec) throws RuntimeFault {
        Managed container = reserve(spec);
        try {
            if (spec.fenceFile().isPresent()) {
                watchdog.keep();
            }
            container.life().start();
            return container;
        } catch (RuntimeFault e) {
            containers.remove(spec.id(), container);
            throw e;
        }
    }

    /// Runs a container to its end, and removes it. It is not among [#containers], and ends with this runtime.
    ///
    /// @param program has a unique id, and the image's layers, command, environment, user and directory
    /// @see SingleRun#run
    public ContainerExit runOnce(Builder program, ContainerRun run, OutputStream output, OutputStream error)
            throws RuntimeFault, IOException, InterruptedException {
        var single = new SingleRun(machine, program, run);
        try (single) {
            synchronized (this) {
                if (closed) {
                    throw new IOException("Containers are being shut down.");
                }
                singleRuns.add(single);
            }
            return single.run(output, error);
        } finally {
            singleRuns.remove(single);
        }
    }

    /// Takes its name and its devices.
    private synchronized Managed reserve(ContainerSpec spec) throws RuntimeFault {
        if (closed) {
            throw new RuntimeFault(spec.id() + " is not started: containers are being shut down");
        } else if (containers.containsKey(spec.id())) {
            throw new RuntimeFault("The container " + spec.id() + " already exists");
        }
        List<String> taken = containers.values().stream()
                .flatMap(other -> other.spec().limits().devices().stream())
                .toList();
        List<String> devices = machine.devices().choose(spec.limits().devices(), taken);
        var container = new Managed(machine, spec.having(devices), this::tell, this::forget);
        containers.put(spec.id(), container);
        return container;
    }

    /// Once a second: is the watchdog there, did the kernel kill something?
    private void goRound() {
        try {
            while (true) {
                boolean fenced = false;
                for (Managed container : containers.values()) {
                    container.look();
                    fenced |= container.spec().fenceFile().isPresent();
                }
                if (fenced) {
                    keepWatchdog();
                }
                Thread.sleep(ROUND);
            }
        } catch (InterruptedException e) {
            // Closed.
            return;
        }
    }

    private void keepWatchdog() {
        try {
            watchdog.keep();
        } catch (RuntimeFault e) {
            // Tried again in a second; the containers' own guards are there meanwhile.
            LOG.log(System.Logger.Level.WARNING, e.getMessage());
        }
    }

    private List<Container> adopt() throws RuntimeFault {
        var all = new ArrayList<Container>();
        try {
            SingleRun.removeLeftovers(machine);
            for (String id : machine.known()) {
                ContainerPaths place = machine.place(id);
                if (place.has("spec")) {
                    adopt(id, place).ifPresent(all::add);
                } else {
                    // Never finished, or of an earlier boot.
                    removeLeftover(id, place);
                }
            }
            return all;
        } catch (IOException e) {
            throw new RuntimeFault("Cannot adopt the containers of an earlier run: " + e.getMessage(), e);
        }
    }

    /// One that nobody understands any more is ended: it must not keep a node from having the others.
    private Optional<Container> adopt(String id, ContainerPaths place) throws RuntimeFault {
        try {
            var container =
                    new Managed(machine, SpecFile.read(place.state().resolve("spec")), this::tell, this::forget);
            container.life().adopt();
            containers.put(id, container);
            return Optional.of(container);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "Stopping the container " + id + ": " + e.getMessage());
            removeLeftover(id, place);
            return Optional.empty();
        }
    }

    /// It must have ended, but files that stay must not keep the node from running other containers.
    private void removeLeftover(String id, ContainerPaths place) throws RuntimeFault {
        Supervised.clear(machine, place, id);
        try {
            Supervised.remove(machine, place, id);
        } catch (RuntimeFault e) {
            LOG.log(System.Logger.Level.WARNING, e.getMessage());
        }
    }

    private void forget(Managed container) {
        containers.remove(container.id(), container);
        try {
            machine.forgetLogs(containers.keySet());
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "Old logs cannot be removed: " + e);
        }
    }

    private void tell(Event event) {
        listeners.forEach(listener -> listener.accept(event));
    }

    /// Lets go of all containers, which run on, for the next process or the next version of this one.
    public void leave() throws RuntimeFault {
        if (containers.isEmpty()) {
            close();
        } else if (shut()) {
            containers.values().forEach(container -> container.life().leave());
            release();
        }
    }

    /// Stops and removes all containers; logs stay. Does nothing after [#leave].
    ///
    /// @throws RuntimeFault if one does not end; the others are gone then
    @Override
    public void close() throws RuntimeFault {
        if (!shut()) {
            return;
        }
        RuntimeFault fault = null;
        for (Managed container : containers.values()) {
            try {
                container.remove();
            } catch (RuntimeFault e) {
                fault = e;
            }
        }
        watchdog.end();
        if (fault == null) {
            machine.remove();
        }
        release();
        if (fault != null) {
            throw fault;
        }
    }

    private synchronized boolean shut() {
        boolean first = !closed;
        closed = true;
        rounds.interrupt();
        singleRuns.forEach(SingleRun::close);
        return first;
    }

    private void release() throws RuntimeFault {
        try {
            lock.release();
            lockFile.close();
        } catch (IOException e) {
            throw new RuntimeFault("Cannot release the lock: " + e.getMessage(), e);
        }
    }
}
