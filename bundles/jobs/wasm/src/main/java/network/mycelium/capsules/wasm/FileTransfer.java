package network.mycelium.capsules.wasm;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mycelium.capsules.runner.ProgramException;
import network.mycelium.capsules.runner.RunRequest;
import network.mycelium.capsules.wasm.wire.FileRules;
import network.mycelium.capsules.wasm.wire.Frames;

/// Sends the inputs of one run to a worker, and stores the files that it returns.
final class FileTransfer {
    private final RunRequest request;
    private final List<Input> inputs = new ArrayList<>();
    private long inputMemory;
    private long outputBytes;
    private int outputEntries;

    private record Input(String path, Path source, boolean directory, long size) {}

    /// Lists the inputs, until they exceed the memory limit.
    FileTransfer(RunRequest request) throws IOException, ProgramException {
        this.request = request;
        Map<String, Path> named = new TreeMap<>(FileRules.ORDER);
        for (Map.Entry<String, Path> input : request.inputs().entrySet()) {
            if (!Files.exists(input.getValue())) {
                throw new IOException("The input \"" + input.getKey() + "\" is missing: " + input.getValue());
            }
            named.put(input.getKey(), input.getValue().toRealPath());
        }
        list("", named);
    }

    private void list(String prefix, Map<String, Path> entries) throws IOException, ProgramException {
        for (Map.Entry<String, Path> entry : entries.entrySet()) {
            if (!inputsFit()) {
                return;
            }
            String path = prefix + entry.getKey();
            Path source = entry.getValue();
            var attributes = Files.readAttributes(source, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            if (!attributes.isDirectory() && !attributes.isRegularFile()) {
                throw new ProgramException("The input /in/" + path
                        + " is a symbolic link or a special file. Replace it with a file or a directory.");
            }
            if (utf8Length(entry.getKey()) > FileRules.MAX_NAME || utf8Length(path) > FileRules.MAX_PATH) {
                throw new ProgramException(
                        "The input /in/" + path + " has a name over 255 bytes or a path over 1024 bytes. Shorten it.");
            }
            long size = attributes.isDirectory() ? 0 : attributes.size();
            inputMemory += FileRules.memory(size);
            inputs.add(new Input(path, source, attributes.isDirectory(), size));
            if (attributes.isDirectory()) {
                Map<String, Path> children = new TreeMap<>(FileRules.ORDER);
                try (Stream<Path> files = Files.list(source)) {
                    files.forEach(file -> children.put(file.getFileName().toString(), file));
                }
                list(path + "/", children);
            }
        }
    }

    static int utf8Length(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    boolean inputsFit() {
        return inputMemory <= request.limits().memoryBytes();
    }

    void sendInputs(DataOutputStream out) throws IOException {
        for (Input input : inputs) {
            out.writeByte(input.directory() ? Frames.DIRECTORY : Frames.FILE);
            Frames.writeText(out, input.path());
            if (!input.directory()) {
                out.writeLong(input.size());
                try (InputStream in = Files.newInputStream(input.source())) {
                    copy(in, out, input.size());
                }
            }
        }
        out.writeByte(Frames.END);
    }

    /// Stores one entry of `/out`. The node checks paths and sizes again, and does not rely on the worker.
    void receiveOutput(boolean directory, DataInputStream in) throws IOException {
        Path root = request.output().toAbsolutePath().normalize();
        Path target = root.resolve(Frames.readText(in));
        long size = directory ? 0 : in.readLong();
        if (!target.startsWith(root)
                || !target.equals(target.normalize())
                || size < 0
                || size > request.limits().fileBytes() - outputBytes
                || outputEntries == FileRules.MAX_ENTRIES) {
            throw new IOException("The worker sent a file outside /out or its limits.");
        }
        outputBytes += size;
        if (outputEntries++ == 0) {
            Files.createDirectories(root);
        }
        if (directory) {
            Files.createDirectory(target);
        } else {
            try (OutputStream file = Files.newOutputStream(target, StandardOpenOption.CREATE_NEW)) {
                copy(in, file, size);
            }
        }
    }

    /// Copies exactly `size` bytes.
    static void copy(InputStream from, OutputStream to, long size) throws IOException {
        byte[] buffer = new byte[Math.clamp(size, 1, 1 << 16)];
        for (long left = size; left > 0; ) {
            int count = from.read(buffer, 0, (int) Math.min(left, buffer.length));
            if (count < 0) {
                throw new EOFException("A file ended " + left + " bytes early.");
            }
            to.write(buffer, 0, count);
            left -= count;
        }
    }
}
