package network.mycelium.launcher.update;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.files.AtomicFiles;
import network.mycelium.launcher.cli.Options;
import network.mycelium.launcher.log.NodeLog;

/// Hands the node to the script of the installed distribution, which chooses the slot to start from. The process keeps
/// its ID, so a service manager notices nothing.
public final class ProcessRestart {
    /// The system property that a bundle sets to `true` before it stops the framework. It ends with the process.
    public static final String REQUEST = "mycelium.restart.process";

    /// The exit code at which the supervising script starts the node again.
    private static final int RESTART = 76;

    private static final int F_SETFD = 2;
    private static final int FD_CLOEXEC = 1;

    private final Options options;
    private final Path slots;
    private final Path installed;

    public ProcessRestart(Options options) {
        this.options = options;
        this.slots = options.home().resolve("distributions");
        this.installed =
                Path.of(System.getProperty("mycelium.installed", options.dist().toString()));
    }

    /// Gives up a slot that passed its trial and is damaged now, so that the installed distribution starts.
    ///
    /// @return false if this node does not run from such a slot
    public boolean forgetSlot(String why) throws IOException {
        boolean onTrial = Files.exists(slots.resolve("trial.1")) || Files.exists(slots.resolve("trial.2"));
        if (onTrial || !isSlot() || !AtomicFiles.delete(slots.resolve("current"))) {
            return false;
        }
        // Without a version, the updater does not offer the slot again, and downloads a new copy.
        Files.deleteIfExists(options.dist().resolve("core/00-core/version"));
        NodeLog.launcher().log(Level.ERROR, "the installed distribution starts instead of this one: {0}", why);
        return true;
    }

    private boolean isSlot() throws IOException {
        return Files.isDirectory(slots) && options.dist().startsWith(slots.toRealPath());
    }

    /// The home must be closed. Returns only if the process cannot be replaced; a planned trial has then failed.
    public void run() throws IOException {
        System.clearProperty(REQUEST);
        long parent = ProcessHandle.current().parent().map(ProcessHandle::pid).orElse(-1L);
        if (Long.toString(parent).equals(System.getProperty("mycelium.supervisor"))) {
            System.exit(RESTART);
        }
        List<String> command = new ArrayList<>(List.of(
                installed.resolve("mycelium").toString(),
                "up",
                "--home",
                options.home().toString()));
        if (!options.interactive()) {
            command.add("--no-shell");
        }
        String problem = "%s cannot be started: %s".formatted(command.getFirst(), replaceProcess(command));
        NodeLog.launcher().log(Level.ERROR, "the node continues on its distribution, because {0}", problem);
        if (Files.exists(slots.resolve("trial"))) {
            AtomicFiles.write(slots.resolve("reason"), problem + "\n");
            AtomicFiles.move(slots.resolve("trial"), slots.resolve("failed"));
        }
    }

    /// @return why it failed
    @SuppressWarnings("restricted")
    private static String replaceProcess(List<String> command) {
        try (Arena arena = Arena.ofConfined()) {
            Linker linker = Linker.nativeLinker();
            MethodHandle fcntl = linker.downcallHandle(
                    linker.defaultLookup().findOrThrow("fcntl"),
                    FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT),
                    Linker.Option.firstVariadicArg(2));
            MethodHandle execv = linker.downcallHandle(
                    linker.defaultLookup().findOrThrow("execv"), FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS));
            // The memory is zeroed, so the list ends with a null pointer.
            MemorySegment arguments = arena.allocate(ADDRESS, command.size() + 1);
            for (int i = 0; i < command.size(); i++) {
                arguments.setAtIndex(ADDRESS, i, arena.allocateFrom(command.get(i)));
            }
            // Java opens files and sockets without this flag, and the next process would inherit their locks and ports.
            for (int descriptor : openDescriptors()) {
                var _ = (int) fcntl.invokeExact(descriptor, F_SETFD, FD_CLOEXEC);
            }
            var _ = (int) execv.invokeExact(arguments.getAtIndex(ADDRESS, 0), arguments);
            return "it is missing or not executable";
        } catch (Throwable e) {
            return e.toString();
        }
    }

    /// All but the standard streams.
    private static List<Integer> openDescriptors() throws IOException {
        try (Stream<Path> open = Files.list(Path.of("/dev/fd"))) {
            return open.map(file -> Integer.valueOf(file.getFileName().toString()))
                    .filter(descriptor -> descriptor > 2)
                    .toList();
        }
    }
}
