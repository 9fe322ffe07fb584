package network.mycelium.bench.containers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.bench.containers.ContainersBench.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.json.JSONObject;

/// QEMU's own live migration between two of its processes, by a unix socket and as fast as it can: without a disk, a
/// network or encryption.
///
/// @param guest the directory that `scripts/guest` creates
/// @param arguments for its kernel
record QemuMigration(Path guest, int mebibytes, String arguments) {
    /// Moves a fresh guest once.
    ///
    /// @return the downtime in milliseconds, as QEMU reports it
    double pause() throws Exception {
        Path folder = Files.createTempDirectory("qemu");
        String way = "unix:" + folder.resolve("way");
        Process first = qemu(folder.resolve("first"));
        Process second = qemu(folder.resolve("second"), "-incoming", way);
        try {
            Path console = folder.resolve("first.console");
            await(() -> Files.exists(console) && Files.readString(console).contains("memory: round"));
            try (var monitor = SocketChannel.open(UnixDomainSocketAddress.of(folder.resolve("first.qmp")))) {
                var lines = new BufferedReader(Channels.newReader(monitor, UTF_8));
                call(monitor, lines, "qmp_capabilities", Map.of());
                call(monitor, lines, "migrate-set-parameters", Map.of("max-bandwidth", Integer.MAX_VALUE));
                call(monitor, lines, "migrate", Map.of("uri", way));
                await(() -> call(monitor, lines, "query-migrate", Map.of()).has("downtime"));
                return call(monitor, lines, "query-migrate", Map.of()).getDouble("downtime");
            }
        } finally {
            first.destroyForcibly().waitFor();
            second.destroyForcibly().waitFor();
        }
    }

    private Process qemu(Path name, String... more) throws IOException {
        List<String> words = new ArrayList<>(List.of("qemu-system-x86_64", "-nodefaults", "-display", "none"));
        words.addAll(List.of("-accel", "tcg", "-m", Integer.toString(mebibytes)));
        words.addAll(List.of("-kernel", guest + "/kernel", "-initrd", guest + "/initramfs"));
        words.addAll(List.of("-append", "console=ttyS0 quiet " + arguments));
        words.addAll(List.of("-serial", "file:" + name + ".console", "-qmp", "unix:" + name + ".qmp,server,wait=off"));
        words.addAll(List.of(more));
        return new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(Path.of(name + ".log").toFile())
                .start();
    }

    /// Its greeting and its events are passed over.
    private static JSONObject call(SocketChannel monitor, BufferedReader lines, String command, Map<String, ?> given)
            throws IOException {
        var message = new JSONObject(Map.of("execute", command, "arguments", given));
        monitor.write(ByteBuffer.wrap(message.toString().getBytes(UTF_8)));
        for (String line; (line = lines.readLine()) != null; ) {
            var answer = new JSONObject(line);
            if (answer.has("error")) {
                throw new IOException("QEMU refuses %s: %s".formatted(command, line));
            } else if (answer.has("return")) {
                return answer.getJSONObject("return");
            }
        }
        throw new IOException("QEMU has ended");
    }
}
