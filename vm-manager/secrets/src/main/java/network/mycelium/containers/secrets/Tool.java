package network.mycelium.containers.secrets;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import network.mycelium.support.deadline.ProcessTimeout;

/// Programs of this machine, such as `mount`. What is secret is written to their input, never into their words, which
/// all users see.
public final class Tool {
    public static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int MAX_ANSWER = 64 << 10;

    private Tool() {}

    public static String run(List<String> command) throws IOException {
        return run(command, new byte[0]);
    }

    /// @return what it wrote
    /// @throws IOException with what it wrote, if it failed, is not there or made no progress for a minute
    public static String run(List<String> command, byte[] input) throws IOException {
        return run(command, input, new ProcessTimeout(TIMEOUT));
    }

    /// As [#run(List, byte[])], with another timeout.
    public static String run(List<String> command, byte[] input, ProcessTimeout timeout) throws IOException {
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(Map.of("LC_ALL", "C"));
        Process process = builder.start();
        // It may be silent for ever: then its end is what ends the reading.
        BooleanSupplier late = timeout.enforce(process);

        try (var out = process.getInputStream()) {
            try (var in = process.getOutputStream()) {
                in.write(input);
            } catch (IOException e) {
                // It ended before it read all of that; what it says tells why.
            }
            String answer = new String(out.readNBytes(MAX_ANSWER), StandardCharsets.UTF_8).strip();
            process.waitFor();
            if (late.getAsBoolean()) {
                throw new IOException("%s timed out: no progress for %d s"
                        .formatted(command.getFirst(), timeout.timeout().toSeconds()));
            }
            if (process.exitValue() != 0) {
                throw new IOException("%s: %s".formatted(String.join(" ", command), answer));
            }
            return answer;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while " + command.getFirst() + " ran", e);
        } finally {
            process.destroyForcibly();
        }
    }
}
