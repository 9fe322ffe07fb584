package network.mycelium.capsules.wasm;

import java.time.Duration;
import java.util.Optional;
import network.mycelium.capsules.runner.Limit;
import network.mycelium.capsules.runner.RunLimits;
import network.mycelium.capsules.runner.RunResult;
import network.mycelium.capsules.runner.RunUsage;
import network.mycelium.capsules.wasm.wire.Cause;
import network.mycelium.capsules.wasm.wire.Ending;
import network.mycelium.capsules.wasm.wire.FileRules;
import network.mycelium.capsules.wasm.wire.Task;
import network.mycelium.node.command.Sizes;

/// Describes how runs ended.
final class Results {
    private Results() {}

    static RunResult of(Ending ending, RunLimits limits, Duration cpuTime, Duration elapsed) {
        var usage = new RunUsage(cpuTime, elapsed, ending.memoryBytes());
        Limit limit = switch (ending.cause()) {
            case EXIT, TRAP -> null;
            case FUEL -> Limit.FUEL;
            case MEMORY, ADDRESS_SPACE, HOST_HEAP -> Limit.MEMORY;
            case DEPTH, HOST_STACK -> Limit.STACK;
            case OUTPUT -> Limit.OUTPUT;
            case FILE_BYTES, FILE_COUNT, PATH_LENGTH -> Limit.FILES;
        };
        int exitCode = switch (ending.cause()) {
            case EXIT -> ending.exitCode();
            case TRAP -> RunResult.TRAPPED;
            default -> RunResult.LIMITED;
        };
        boolean reproducible = ending.cause() != Cause.HOST_HEAP && ending.cause() != Cause.HOST_STACK;
        return new RunResult(
                exitCode, Optional.ofNullable(limit), reason(ending, limits), ending.fuel(), usage, reproducible);
    }

    private static String reason(Ending ending, RunLimits limits) {
        return switch (ending.cause()) {
            case EXIT -> "";
            case TRAP -> "The program trapped: " + ending.trap() + ".";
            case FUEL -> exceeded("fuel limit of " + limits.fuel() + " instructions");
            case MEMORY ->
                exceeded("memory limit of " + Sizes.text(limits.memoryBytes()) + ", which includes /in and /out");
            case ADDRESS_SPACE -> exceeded("memory limit of 2 GiB for linear memory");
            case HOST_HEAP -> exceeded("memory limit of its worker");
            case DEPTH -> exceeded("stack limit of " + Task.MAX_DEPTH + " frames");
            case HOST_STACK -> exceeded("stack limit of its worker");
            case OUTPUT -> exceeded("output limit of " + Sizes.text(limits.outputBytes()));
            case FILE_BYTES -> exceeded("limit of " + Sizes.text(limits.fileBytes()) + " in /out");
            case FILE_COUNT -> exceeded("limit of " + FileRules.MAX_ENTRIES + " files and directories in /out");
            case PATH_LENGTH -> exceeded("limit of " + FileRules.MAX_PATH + " bytes for a path in /out");
        };
    }

    static RunResult inputsTooLarge(RunLimits limits) {
        String reason = "The inputs exceed the memory limit of " + Sizes.text(limits.memoryBytes()) + ".";
        var usage = new RunUsage(Duration.ZERO, Duration.ZERO, 0);
        return new RunResult(RunResult.LIMITED, Optional.of(Limit.MEMORY), reason, 0, usage, true);
    }

    /// The kernel killed the worker at the limit of its cgroup.
    static RunResult outOfMemory(RunLimits limits, Duration elapsed) {
        return of(new Ending(Cause.HOST_HEAP, 0, "", 0, 0), limits, Duration.ZERO, elapsed);
    }

    /// A killed worker reports neither fuel nor memory.
    static RunResult timedOut(RunLimits limits, Duration cpuTime, Duration elapsed) {
        Duration time = limits.time();
        String reason = exceeded(
                "time limit of " + (time.toNanosPart() == 0 ? time.toSeconds() + " s" : time.toMillis() + " ms"));
        var usage = new RunUsage(cpuTime, elapsed, 0);
        return new RunResult(RunResult.LIMITED, Optional.of(Limit.TIME), reason, 0, usage, false);
    }

    private static String exceeded(String limit) {
        return "The program exceeded the " + limit + ".";
    }
}
