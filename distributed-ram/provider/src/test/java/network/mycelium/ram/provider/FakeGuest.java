package network.mycelium.ram.provider;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import network.mycelium.ram.GuestMemory;

/// A process that writes pages of its memory by a rule: see `guest.c`.
public final class FakeGuest implements AutoCloseable {
    private static final int PAGE = 4096;
    private static final int STOP = 19;
    private static final int CONTINUE = 18;

    @SuppressWarnings("restricted")
    private static final MethodHandle KILL = Linker.nativeLinker()
            .downcallHandle(
                    Linker.nativeLinker().defaultLookup().findOrThrow("kill"),
                    FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));

    private static final Path SHARED = Path.of("/dev/shm");
    private static final Path NATIVE = Path.of(System.getProperty("native", "src/main/native"));

    private final Path folder;
    private final Process process;
    private final GuestMemory memory;
    private final Arena arena = Arena.ofShared();
    private final MemorySegment seen;

    /// @param pages that each round writes
    public FakeGuest(Path file, long bytes, int pages, int micros, boolean watched) throws Exception {
        this.folder = Files.createTempDirectory("guest");
        Path program = folder.resolve("guest");
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/cc")), "there is no C compiler");
        Path source = Path.of(FakeGuest.class.getResource("guest.c").toURI());
        run("cc", "-O2", "-o", program.toString(), source.toString());
        run("sh", NATIVE.resolve("build.sh").toString(), folder.toString());
        var builder =
                new ProcessBuilder(program.toString(), file.toString(), Long.toString(bytes), "" + pages, "" + micros);
        String library = folder.resolve(WatchLibrary.name()).toString();
        if (watched) {
            builder.environment().put("LD_PRELOAD", library);
            builder.environment().put("MYCELIUM_MEMORY", file.toString());
        }
        this.process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        if (process.getInputStream().read() < 0) {
            throw new IOException("the guest ended");
        }
        // The loader only warns about a library that it cannot preload, and tests would then compare pages unnoticed.
        if (watched
                && !Files.readString(Path.of("/proc/%d/maps".formatted(process.pid())))
                        .contains(WatchLibrary.name())) {
            process.destroyForcibly();
            throw new IOException("the guest did not load " + library);
        }
        this.memory = new GuestMemory(file, bytes, process.pid());
        this.seen = map(file, arena);
    }

    /// An empty file in memory.
    public static Path file(long bytes) throws IOException {
        Path file = Files.createTempFile(Files.isDirectory(SHARED) ? SHARED : Path.of("."), "guest", ".memory");
        try (var made = new RandomAccessFile(file.toFile(), "rw")) {
            made.setLength(bytes);
        }
        return file;
    }

    private static void run(String... words) throws Exception {
        if (new ProcessBuilder(words).inheritIO().start().waitFor() != 0) {
            throw new IOException("it failed: " + List.of(words));
        }
    }

    public GuestMemory memory() {
        return memory;
    }

    /// Stops it between two instructions.
    public void pause() throws IOException {
        signal(STOP);
        while (state() != 'T') {
            Thread.onSpinWait();
        }
    }

    private char state() throws IOException {
        String stat = Files.readString(Path.of("/proc/%d/stat".formatted(process.pid())));
        return stat.charAt(stat.lastIndexOf(')') + 2);
    }

    public void resume() throws IOException {
        signal(CONTINUE);
    }

    private void signal(int number) throws IOException {
        signal(process.pid(), number);
    }

    /// Stops a process, or lets it go on.
    static void freeze(long process, boolean now) throws IOException {
        signal(process, now ? STOP : CONTINUE);
    }

    private static void signal(long process, int number) throws IOException {
        try {
            if ((int) KILL.invokeExact((int) process, number) != 0) {
                throw new IOException("process %d hears no signal".formatted(process));
            }
        } catch (IOException e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    /// The file as this process sees it.
    public static MemorySegment map(Path file, Arena arena) throws IOException {
        try (var channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            return channel.map(FileChannel.MapMode.READ_WRITE, 0, channel.size(), arena);
        }
    }

    /// Rounds that are complete.
    public static long rounds(MemorySegment memory) {
        return memory.get(ValueLayout.JAVA_LONG, 0);
    }

    long rounds() {
        return rounds(seen);
    }

    /// The pages that a round writes.
    public static long page(long round, long pages, long i, long bytes) {
        return 1 + (round * pages + i) * 7919 % (bytes / PAGE - 1);
    }

    @Override
    public void close() throws IOException {
        process.destroyForcibly().onExit().join();
        arena.close();
        Files.deleteIfExists(memory.file());
        try (var files = Files.newDirectoryStream(folder)) {
            for (Path file : files) {
                Files.delete(file);
            }
        }
        Files.delete(folder);
    }
}
