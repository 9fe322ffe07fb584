package network.mycelium.incremental;

import java.util.List;

/// A group of plugin executions that runs or is skipped as a whole. An execution joins one by its goal or by the
/// prefix of its id.
enum Step {
    /// Builds the jar. Every execution that belongs to no other step.
    MAIN(null),
    /// Compiles the tests and builds the test jar.
    FIXTURES("fixtures-", "testResources", "testCompile", "test-jar"),
    /// Checks the module's own files.
    LINT("lint-"),
    /// Checks that read more than one module, and therefore always run.
    CHECK("check-"),
    /// Rewrites the sources of a module that has not passed [#LINT].
    FORMAT("format"),
    /// Runs the module's tests.
    UNIT("unit-", "test", "prepare-agent", "report"),
    /// Runs the integration tests.
    IT("it-", "integration-test");

    private final String prefix;
    private final List<String> goals;

    Step(String prefix, String... goals) {
        this.prefix = prefix;
        this.goals = List.of(goals);
    }

    static Step of(String executionId, List<String> goals) {
        for (Step step : values()) {
            if (step.prefix != null && executionId.startsWith(step.prefix)) {
                return step;
            }
        }
        for (Step step : values()) {
            if (goals.stream().anyMatch(step.goals::contains)) {
                return step;
            }
        }
        return MAIN;
    }
}
