package network.mycelium.containers.machines.qemu;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import network.mycelium.containers.machines.qemu.program.GuestPlatform;
import network.mycelium.containers.machines.qemu.spec.Boot;
import network.mycelium.containers.machines.qemu.spec.Description;
import network.mycelium.containers.machines.qemu.spec.MachineSpec;
import network.mycelium.containers.machines.qemu.spec.Sockets;
import network.mycelium.containers.machines.qemu.spec.Uefi;
import network.mycelium.containers.runtime.spec.Builder;
import network.mycelium.ram.GuestDisk;
import network.mycelium.ram.GuestOutput;

/// Gives each machine the small test guest, a disk by `qemu-nbd`, and a cable that nobody holds.
final class TestHost implements Host, AutoCloseable {
    private static final int DISK = 4 << 20;

    private final Path guest;
    private final Path folder;
    private final Consumer<Builder> shape;
    private final List<ServedDisk> disks = new CopyOnWriteArrayList<>();

    /// @param folder for the disks
    TestHost(Path guest, Path folder, Consumer<Builder> shape) {
        this.guest = guest;
        this.folder = folder;
        this.shape = shape;
    }

    @Override
    public Boot boot(MachineSpec spec) {
        if (spec.hardware().firmware().equals("uefi")) {
            return Boot.of(guest.resolve("disk.raw"));
        }
        return new Boot(
                guest.resolve("disk.raw"),
                Optional.of(guest.resolve("kernel")),
                Optional.of(guest.resolve("initramfs")),
                "console=ttyS0 quiet panic=1");
    }

    @Override
    public Devices devices(Description description, Boot boot, Sockets sockets) throws IOException {
        Path file = file(description.spec().name());
        if (!Files.exists(file)) {
            try (var made = new RandomAccessFile(file.toFile(), "rw")) {
                made.setLength(DISK);
            }
        }
        if (description.spec().hardware().firmware().equals("uefi")) {
            Uefi uefi = Uefi.find(GuestPlatform.ofMachine(description.machine()).orElseThrow());
            Path variables = Files.write(folder.resolve("variables"), uefi.firstVariables());
            try (var padded = new RandomAccessFile(variables.toFile(), "rw")) {
                padded.setLength(Files.size(uefi.variables()));
            }
            disks.add(new ServedDisk(variables, sockets.uefiVariables()));
        }
        var disk = new ServedDisk(file, sockets.disk());
        disks.add(disk);
        return disk;
    }

    /// The next machine of that name has this disk.
    void give(String name, Path disk) throws IOException {
        Files.copy(disk, file(name));
    }

    private Path file(String name) {
        return folder.resolve(name + ".disk");
    }

    /// Ends what a test left that failed.
    @Override
    public void close() {
        disks.forEach(ServedDisk::close);
    }

    @Override
    public void shape(MachineSpec spec, Builder container) {
        shape.accept(container);
    }

    /// What is written is all of the disk.
    private static final class ServedDisk implements Devices, GuestDisk, GuestOutput {
        private final Path file;
        private final Process server;

        ServedDisk(Path file, Path socket) throws IOException {
            this.file = file;
            Files.deleteIfExists(socket);
            server = new ProcessBuilder(
                            "qemu-nbd", "-k", socket.toString(), "-f", "raw", "-x", "", "--persistent", file.toString())
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            Lab.await("the disk is served", () -> Files.exists(socket));
        }

        @Override
        public GuestDisk disk() {
            return this;
        }

        @Override
        public GuestOutput output() {
            return this;
        }

        @Override
        public long bytes() {
            return DISK;
        }

        @Override
        public List<Range> changed() {
            return List.of(new Range(0, DISK));
        }

        @Override
        public void read(long offset, ByteBuffer into) throws IOException {
            try (var channel = FileChannel.open(file)) {
                for (long at = offset; into.hasRemaining(); ) {
                    at += channel.read(into, at);
                }
            }
        }

        @Override
        public void write(long offset, ByteBuffer data) throws IOException {
            try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                channel.write(data, offset);
            }
        }

        @Override
        public void zero(Range range) throws IOException {
            write(range.offset(), ByteBuffer.allocate(Math.toIntExact(range.length())));
        }

        @Override
        public void tell(Changes changes) {
            throw new UnsupportedOperationException("This disk tells nothing");
        }

        @Override
        public void tellNobody() {
            // It never does.
        }

        @Override
        public void hold() {
            // Nothing is sent.
        }

        @Override
        public long mark() {
            return 0;
        }

        @Override
        public void release(long mark) {
            // Nothing is held.
        }

        @Override
        public void flow() {
            // Nothing is held.
        }

        @Override
        public void flush() {
            // It is a file of the test.
        }

        @Override
        public Kept keep(Path to) throws IOException {
            Files.copy(file, to);
            return new Kept() {
                @Override
                public long finish() {
                    return DISK;
                }

                @Override
                public void close() {
                    // It is whole.
                }
            };
        }

        @Override
        public void settle() {
            // There is no cable.
        }

        @Override
        public void runs() {
            // It has no address.
        }

        @Override
        public void close() {
            server.destroy();
        }

        @Override
        public void remove() throws IOException {
            Files.deleteIfExists(file);
        }
    }
}
