package network.mycelium.containers.machines.qemu.image;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import network.mycelium.containers.machines.qemu.program.QemuSandbox;
import network.mycelium.containers.machines.qemu.spec.Boot;
import network.mycelium.containers.runtime.Settings;
import network.mycelium.containers.runtime.spec.Limits;
import network.mycelium.containers.runtime.spec.Mount;
import network.mycelium.containers.runtime.supervise.Folders;
import network.mycelium.files.FileTrees;
import network.mycelium.files.Sha256;

/// Finds the boot files of VMs in container images. As in KubeVirt, the image's directory `/disk` has one disk, raw or
/// qcow2. It may also have a Linux `kernel`, its `initramfs`, and its command line in `arguments`.
///
/// Disks of qcow2 are made raw once. Thread-safe.
///
/// @param folder keeps the raw disks, the eight that were used last
/// @param largest bytes of a disk, which a converted one can take at most
public record MachineImages(Path folder, Settings settings, long largest) {
    private static final int MOST_KEPT = 8;
    private static final int LONGEST_SECONDS = 900;
    private static final long LONGEST_ARGUMENTS = 2048;
    private static final Limits LIMITS = new Limits(512 << 20, 0, 64, List.of());
    private static final Object CONVERTING = new Object();

    /// @param layers of an image, unpacked, the lowest first
    /// @throws IOException in one line for people, if no machine can start from it
    public Boot boot(List<Path> layers) throws IOException {
        Map<String, Path> files = files(layers);
        Optional<Path> kernel = take(files, name -> name.equals("kernel") || name.startsWith("vmlinuz"));
        Optional<Path> initramfs = take(files, name -> name.startsWith("initr"));
        Optional<Path> arguments = take(files, name -> name.equals("arguments"));
        if (files.size() != 1) {
            throw new IOException("A VM image must have one disk in /disk, but this one has "
                    + (files.isEmpty() ? "none" : String.join(", ", files.keySet())));
        }
        Path disk = files.values().iterator().next();
        if (arguments.isPresent() && Files.size(arguments.get()) > LONGEST_ARGUMENTS) {
            throw new IOException("The image's /disk/arguments is longer than " + LONGEST_ARGUMENTS + " bytes");
        }
        return new Boot(
                Format.of(disk, largest) == Format.RAW ? disk : converted(disk),
                kernel,
                initramfs,
                arguments.isPresent() ? Files.readString(arguments.get()).strip() : "");
    }

    /// What the layers have in `/disk` together. Links are not followed, for they could lead out of the image.
    private static Map<String, Path> files(List<Path> layers) throws IOException {
        var files = new TreeMap<String, Path>();
        for (Path layer : layers) {
            Path disk = layer.resolve("disk");
            if (Files.isDirectory(disk, LinkOption.NOFOLLOW_LINKS)) {
                Folders.within(disk)
                        .forEach(file -> files.put(file.getFileName().toString(), file));
            }
        }
        // A layer that removes a file has a device of its name.
        files.values().removeIf(file -> !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS));
        return files;
    }

    private static Optional<Path> take(Map<String, Path> files, Predicate<String> named) {
        Optional<String> name = files.keySet().stream().filter(named).findFirst();
        return name.map(files::remove);
    }

    private Path converted(Path disk) throws IOException {
        synchronized (CONVERTING) {
            Path raw = folder.resolve(digest(disk) + ".raw");
            if (!Files.exists(raw)) {
                convert(disk, raw);
                forgetOld(raw);
            }
            Files.setLastModifiedTime(raw, FileTime.from(Instant.now()));
            return raw;
        }
    }

    /// In a cell, where a hostile image finds nothing to open.
    private void convert(Path disk, Path raw) throws IOException {
        Path work = Files.createDirectories(folder).resolve("unfinished");
        FileTrees.delete(work);
        Path out = Files.createDirectories(work.resolve("out"));
        try {
            QemuSandbox.Result result = QemuSandbox.run(
                    work.resolve("cell"),
                    settings,
                    LONGEST_SECONDS,
                    List.of("qemu-img", "convert", "-f", "qcow2", "-O", "raw", "/image", "/out/disk"),
                    List.of(new Mount(disk, "/image", true, false), new Mount(out, "/out", false, false)),
                    LIMITS);
            if (result.exitCode() != 0) {
                throw new IOException(
                        "The image's disk " + disk.getFileName() + " cannot be read: " + result.lastLine());
            }
            Files.move(out.resolve("disk"), raw, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            FileTrees.delete(work);
        }
    }

    /// A VM that has an evicted disk open keeps running; the disk is converted again on its next use.
    private void forgetOld(Path newest) throws IOException {
        List<Path> old = Folders.within(folder).stream()
                .filter(file -> !file.equals(newest))
                .sorted(Comparator.comparingLong(file -> -file.toFile().lastModified()))
                .skip(MOST_KEPT - 1)
                .toList();
        for (Path file : old) {
            Files.delete(file);
        }
    }

    /// By what nobody changes in an unpacked image: to read all of a disk would take long at each start.
    private static String digest(Path disk) throws IOException {
        String known = disk + " " + Files.size(disk) + " " + Files.getLastModifiedTime(disk);
        return Sha256.of(known.getBytes(StandardCharsets.UTF_8));
    }
}
