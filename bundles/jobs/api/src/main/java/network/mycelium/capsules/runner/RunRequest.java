package network.mycelium.capsules.runner;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// One run of a program. The maps iterate in the order of their keys.
///
/// @param arguments for Wasm, those after the program's name; for an image, what replaces its command, if not empty
/// @param environment variables by name
/// @param inputs files or directories that the program reads as `/in/NAME`. They stay unchanged during the run.
/// @param output the directory that receives the files and directories of `/out`, and never a link or a device. It is
/// absent
///     or empty. The runner may leave it absent if `/out` stays empty. The caller deletes it, also after a failure.
/// @param seed determines the random bytes of a reproducible program
/// @param reuseKey requests with the same key may share a process. Equal keys promise the same program and the same
///     submitter, so the runner need not read the program again.
public record RunRequest(
        Program program,
        List<String> arguments,
        Map<String, String> environment,
        Map<String, Path> inputs,
        Path output,
        RunLimits limits,
        String seed,
        String reuseKey) {
    /// Copies the collections.
    ///
    /// @throws IllegalArgumentException if a text contains NUL, a variable's name is empty or contains `=`, or an
    ///     input's name is not a single file name
    public RunRequest {
        Objects.requireNonNull(program, "program");
        Objects.requireNonNull(output, "output");
        Objects.requireNonNull(limits, "limits");
        Objects.requireNonNull(seed, "seed");
        Objects.requireNonNull(reuseKey, "reuseKey");
        arguments = List.copyOf(arguments);
        environment = Collections.unmodifiableMap(new TreeMap<>(Map.copyOf(environment)));
        inputs = Collections.unmodifiableMap(new TreeMap<>(Map.copyOf(inputs)));
        arguments.forEach(argument -> require(!argument.contains("\0"), "An argument contains a NUL character."));
        environment.forEach((name, value) -> require(
                !name.isEmpty() && !name.contains("=") && !name.contains("\0") && !value.contains("\0"),
                "\"" + name + "\" is not a valid environment variable."));
        for (String name : inputs.keySet()) {
            require(
                    !List.of("", ".", "..").contains(name) && !name.contains("/") && !name.contains("\0"),
                    "\"" + name + "\" cannot name an input. Use a file name without slashes.");
        }
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
