package network.mycelium.containers.runtime.supervise;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.support.deadline.ProcessTimeout;

/// Calls runc. Each call is a process of its own, and has a limit of time.
///
/// @param program name or path
/// @param root where runc keeps its states
/// @param launcher the command that starts it, if any
public record Runc(String program, Path root, List<String> launcher) {
    /// Even on a machine that is short of everything it answers in a few seconds.
    private static final Duration LONGEST = Duration.ofSeconds(30);

    private static final int MOST_OUTPUT = 4096;

    /// @param signal a name or a number
    public void kill(String id, String signal) throws RuntimeFault {
        call("kill", id, signal);
    }

    /// Kills what runs, and forgets the container. Does nothing if runc does not know it.
    public void delete(String id) throws RuntimeFault {
        if (Files.exists(root.resolve(id))) {
            call("delete", "--force", id);
        }
    }

    public List<String> command(String... words) {
        var command = new ArrayList<>(launcher);
        command.addAll(List.of(program, "--root", root.toString()));
        command.addAll(List.of(words));
        return command;
    }

    private void call(String... words) throws RuntimeFault {
        run(command(words), LONGEST);
    }

    /// Runs any program to its end.
    ///
    /// @param longest that it may make no progress
    /// @return its output
    public static String run(List<String> command, Duration longest) throws RuntimeFault {
        String name = String.join(" ", command.subList(0, Math.min(command.size(), 5)));
        try {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectInput(
                            ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
                    .start();
            if (!new ProcessTimeout(longest).await(process.toHandle(), process::waitFor)) {
                process.destroyForcibly();
                throw new RuntimeFault("No answer in " + longest.toSeconds() + " s from " + name);
            }
            String said = new String(process.getInputStream().readNBytes(MOST_OUTPUT), StandardCharsets.UTF_8).strip();
            if (process.exitValue() != 0) {
                throw new RuntimeFault(said.isEmpty() ? name + " failed with " + process.exitValue() : said);
            }
            return said;
        } catch (IOException e) {
            throw new RuntimeFault(e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RuntimeFault("Interrupted while waiting for " + name, e);
        }
    }
}
