package network.mycelium.capsules.provider.task;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.core.job.SlotShape;
import network.mycelium.capsules.job.JobRequest;
import network.mycelium.capsules.runner.Program;
import network.mycelium.capsules.runner.RunLimits;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.mycorrhiza.market.Amounts;

/// What an [Action] means to a runner.
public final class Actions {
    private Actions() {}

    /// The action's limits, with the defaults of its profile in place of zeros.
    public static RunLimits limits(Action action) {
        Action.Limits given = action.limits();
        RunLimits usual = RunLimits.DEFAULT;
        return new RunLimits(
                orElse(given.memoryBytes(), usual.memoryBytes()),
                orElse(given.milliCpus(), usual.milliCpus()),
                orElse(given.fuel(), usual.fuel()),
                orElse(given.outputBytes(), usual.outputBytes()),
                orElse(given.outputBytes(), usual.fileBytes()),
                Duration.ofMillis(orElse(given.timeoutMillis(), usual.time().toMillis())));
    }

    private static long orElse(long given, long usual) {
        return given > 0 ? given : usual;
    }

    public static SlotShape shape(Action action) {
        RunLimits limits = limits(action);
        return new SlotShape(limits.milliCpus(), limits.memoryBytes(), limits.time());
    }

    public static Amounts amounts(SlotShape shape) {
        return Amounts.of(shape.amounts(), 0);
    }

    public static boolean isImage(Action action) {
        return action.program() instanceof Action.Image;
    }

    /// Only a differing Wasm result proves a fault of its runner.
    public static boolean isWasm(Action action) {
        return action.kind().equals(Program.WASM);
    }

    /// What a runner gets for an action whose program is a file.
    public static Program program(Action action, Cid content, Path file) {
        return isWasm(action)
                ? new Program.WasmModule(file)
                : new Program.Content(action.kind(), action.profile(), content, file);
    }

    /// Whether the action's profile and program fit its kind. The runner of a further kind judges its own profiles.
    public static boolean isSupported(Action action) {
        return switch (action.kind()) {
            case Program.IMAGE -> isImage(action) && action.profile().equals(JobRequest.OCI);
            case Program.WASM -> !isImage(action) && action.profile().equals(JobRequest.WASI);
            default -> !isImage(action);
        };
    }

    public static List<Cid> content(Outcome outcome) {
        return Stream.of(outcome.output(), outcome.stdout(), outcome.stderr())
                .flatMap(Optional::stream)
                .toList();
    }
}
