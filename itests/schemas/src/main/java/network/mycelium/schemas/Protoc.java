package network.mycelium.schemas;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Runs the `protoc` that the build copies to this module's `target` directory.
final class Protoc {
    private Protoc() {}

    /// Compiles a file into a descriptor with source locations.
    ///
    /// @param sources the text of the file and of everything that it imports, by import name
    /// @throws IllegalArgumentException with protoc's errors if the file is invalid
    static FileDescriptorProto compile(String name, Map<String, String> sources) {
        try {
            Path directory = Files.createTempDirectory("protoc");
            try {
                return compile(name, sources, directory);
            } finally {
                delete(directory);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot run protoc on " + name, e);
        }
    }

    private static FileDescriptorProto compile(String name, Map<String, String> sources, Path directory)
            throws IOException {
        for (Map.Entry<String, String> source : sources.entrySet()) {
            Path file = directory.resolve(source.getKey());
            Files.createDirectories(file.getParent());
            Files.writeString(file, source.getValue());
        }
        Process protoc = new ProcessBuilder(executable(), "--include_source_info", "--descriptor_set_out=set", name)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        var output = new String(protoc.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (protoc.onExit().join().exitValue() != 0) {
            throw new IllegalArgumentException(output.strip());
        }
        return FileDescriptorSet.parseFrom(Files.readAllBytes(directory.resolve("set")))
                .getFile(0);
    }

    private static String executable() throws IOException {
        var code = Protoc.class.getProtectionDomain().getCodeSource().getLocation();
        Path protoc = Path.of(URI.create(code.toString())).resolveSibling("protoc");
        if (!Files.isExecutable(protoc) && !protoc.toFile().setExecutable(true)) {
            throw new IOException(protoc + " is missing or not executable. Build itests/schemas.");
        }
        return protoc.toString();
    }

    private static void delete(Path directory) throws IOException {
        List<Path> files;
        try (Stream<Path> walk = Files.walk(directory)) {
            files = walk.toList();
        }
        for (Path file : files.reversed()) {
            Files.delete(file);
        }
    }
}
