package network.mycelium.capsules.wasm;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// The classes of the child processes in one jar, as the bundle provides them. The sandbox cannot load any others.
final class TestEngine {
    private static final List<String> PACKAGES = List.of(
            "network/mycelium/capsules/wasm",
            "network/mycelium/files",
            "network/mycelium/support/sandbox",
            "run/endive",
            "org/objectweb/asm");

    static final String JAR = pack();

    private TestEngine() {}

    private static String pack() {
        try {
            Path file = Files.createTempFile("engine", ".jar");
            file.toFile().deleteOnExit();
            Set<String> added = new HashSet<>();
            try (var jar = new ZipOutputStream(Files.newOutputStream(file))) {
                jar.setLevel(Deflater.NO_COMPRESSION);
                for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
                    if (entry.endsWith(".jar") && Files.exists(Path.of(entry))) {
                        try (FileSystem library = FileSystems.newFileSystem(Path.of(entry))) {
                            add(library.getPath("/"), jar, added);
                        }
                    } else {
                        add(Path.of(entry), jar, added);
                    }
                }
            }
            return file.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void add(Path root, ZipOutputStream jar, Set<String> added) throws IOException {
        for (Path directory :
                PACKAGES.stream().map(root::resolve).filter(Files::isDirectory).toList()) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.toList()) {
                    String name = root.relativize(file).toString();
                    if (name.endsWith(".class") && added.add(name)) {
                        jar.putNextEntry(new ZipEntry(name));
                        jar.write(Files.readAllBytes(file));
                    }
                }
            }
        }
    }
}
