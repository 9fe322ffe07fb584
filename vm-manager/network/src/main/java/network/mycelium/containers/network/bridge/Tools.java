package network.mycelium.containers.network.bridge;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import network.mycelium.support.deadline.ProcessTimeout;

/// Runs `ip` and `nft`.
class Tools {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final List<String> prefix;

    /// @param prefix a command that runs others, such as `nsenter` into another network; empty for none
    Tools(List<String> prefix) {
        this.prefix = prefix;
    }

    /// Several commands of `ip` in one process. The first that fails ends it.
    void ip(List<String> options, String... commands) throws IOException {
        List<String> all = new ArrayList<>(List.of("ip"));
        all.addAll(options);
        all.addAll(List.of("-batch", "-"));
        run(String.join("\n", commands) + "\n", all);
    }

    String ip(String... words) throws IOException {
        List<String> all = new ArrayList<>(List.of("ip"));
        all.addAll(List.of(words));
        return run("", all);
    }

    /// A short file of the kernel, as this network namespace sees it.
    String read(Path file) throws IOException {
        return (prefix.isEmpty() ? Files.readString(file) : run("", List.of("cat", file.toString()))).strip();
    }

    /// Rules that come all together, or not at all.
    void nft(String rules) throws IOException {
        run(rules, List.of("nft", "-f", "-"));
    }

    /// @return what it says
    /// @throws IOException with what it says about why it failed
    String run(String input, List<String> command) throws IOException {
        List<String> all = new ArrayList<>(prefix);
        all.addAll(command);
        Process process;
        try {
            process = new ProcessBuilder(all).redirectErrorStream(true).start();
        } catch (IOException e) {
            throw new IOException(
                    "Container networking requires the command %s; on Debian: apt install iproute2 nftables"
                            .formatted(command.getFirst()),
                    e);
        }
        BooleanSupplier late = new ProcessTimeout(TIMEOUT).enforce(process);
        try {
            try (var in = process.getOutputStream()) {
                in.write(input.getBytes(StandardCharsets.UTF_8));
            }
            String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (late.getAsBoolean()) {
                throw new IOException(
                        "%s timed out: no progress for %d s".formatted(command.getFirst(), TIMEOUT.toSeconds()));
            }
            if (process.waitFor() != 0) {
                throw new IOException(
                        said.contains("not permitted") || said.contains("ermission denied")
                                ? "This node cannot create networks: it must run as root, or with CAP_NET_ADMIN and CAP_SYS_ADMIN"
                                : "%s failed: %s".formatted(command.getFirst(), said.strip()));
            }
            return said;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted while %s ran".formatted(command.getFirst()), e);
        } finally {
            process.destroyForcibly();
        }
    }
}
