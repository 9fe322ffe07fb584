package network.mycelium.capsules;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.libp2p.multiformats.Cid;

/// Everything that determines the outcome of a run. It is unsigned, and its CID ([Capsules#idOf]) is the cache key.
/// The maps iterate in the order of their keys.
///
/// @param kind selects the runner, such as `wasm` or `container`
/// @param profile the version of the runner's rules, such as `wasi-1`
/// @param arguments without the program's own name
/// @param inputs files and directories, by their name under `/in`
/// @param salt distinguishes actions that are otherwise equal; usually empty
public record Action(
        String kind,
        String profile,
        Program program,
        List<String> arguments,
        Map<String, String> environment,
        Map<String, Cid> inputs,
        Limits limits,
        String salt) {
    /// @throws IllegalArgumentException if a name or a length is invalid
    public Action {
        Checks.length("kind", kind, 1, 64);
        Checks.length("profile", profile, 0, 64);
        Checks.length("salt", salt, 0, 256);
        arguments = List.copyOf(arguments);
        environment = Checks.sorted(environment);
        inputs = Checks.sorted(inputs);
        inputs.keySet().forEach(Checks::inputName);
    }

    /// What runs.
    public sealed interface Program {}

    /// A program in the content store, such as a Wasm module.
    public record Executable(Cid content) implements Program {}

    /// A container image.
    ///
    /// @param reference a reference with a digest, such as `docker.io/library/alpine@sha256:...`
    public record Image(String reference) implements Program {
        public Image {
            Checks.length("image reference", reference, 1, 1024);
        }
    }

    /// What a run may use. Zero selects the runner's default.
    ///
    /// @param fuel Wasm instructions
    /// @param outputBytes the limit of `/out`, standard output and standard error
    /// @param timeoutMillis elapsed time
    /// @param milliCpus thousandths of a CPU
    public record Limits(long memoryBytes, long fuel, long outputBytes, long timeoutMillis, long milliCpus) {
        public static final Limits DEFAULT = new Limits(0, 0, 0, 0, 0);

        public Limits {
            Checks.range("memory limit", memoryBytes, 0, Long.MAX_VALUE);
            Checks.range("fuel limit", fuel, 0, Long.MAX_VALUE);
            Checks.range("output limit", outputBytes, 0, Long.MAX_VALUE);
            Checks.range("timeout", timeoutMillis, 0, Long.MAX_VALUE);
            Checks.range("CPU limit", milliCpus, 0, Long.MAX_VALUE);
        }
    }

    /// Returns this action with one more input.
    public Action withInput(String name, Cid content) {
        var all = new HashMap<>(inputs);
        all.put(name, content);
        return new Action(kind, profile, program, arguments, environment, all, limits, salt);
    }
}
