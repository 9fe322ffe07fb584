package network.mycelium.incremental;

import static network.mycelium.incremental.Step.FIXTURES;
import static network.mycelium.incremental.Step.FORMAT;
import static network.mycelium.incremental.Step.LINT;
import static network.mycelium.incremental.Step.MAIN;
import static network.mycelium.incremental.Step.UNIT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildPlanTest {
    @TempDir
    Path root;

    private List<BuildModule> modules;
    private String toolchain = "25";

    /// The provider embeds a page, is built with the api, and is tested with the kit and the api's test jar.
    @BeforeEach
    void modules() throws IOException {
        Path api = root.resolve("api");
        Path kit = root.resolve("kit");
        modules = List.of(
                new BuildModule(api, List.of(), List.of(), List.of(), List.of()),
                new BuildModule(kit, List.of(), List.of(), List.of(), List.of()),
                new BuildModule(
                        root.resolve("provider"),
                        List.of(root.resolve("README.md")),
                        List.of(api),
                        List.of(kit),
                        List.of(api)));
        for (String module : List.of("api", "kit", "provider")) {
            write(module + "/src/main/A.java", "class A {}");
            write(module + "/src/test/ATest.java", "class ATest {}");
        }
    }

    @Test
    void a_jar_is_built_without_what_only_tests_need() throws IOException {
        assertThat(run(MAIN)).containsExactly("api MAIN", "provider MAIN");
    }

    @Test
    void tests_always_run_but_only_in_the_selected_module() throws IOException {
        assertThat(run(UNIT))
                .containsExactly(
                        "api MAIN", "api FIXTURES", "kit MAIN", "provider MAIN", "provider FIXTURES", "provider UNIT");
        assertThat(run(UNIT)).containsExactly("provider UNIT");
    }

    @Test
    void a_change_rebuilds_the_module_and_its_dependents() throws IOException {
        run(FIXTURES);
        write("provider/src/main/A.java", "class A { int a; }");
        assertThat(run(FIXTURES)).containsExactly("provider MAIN", "provider FIXTURES");
        write("api/src/main/B.java", "class B {}");
        assertThat(run(MAIN)).containsExactly("api MAIN", "provider MAIN");
        assertThat(run(FIXTURES)).containsExactly("api FIXTURES", "provider FIXTURES");
    }

    @Test
    void a_changed_test_rebuilds_no_jar() throws IOException {
        run(FIXTURES);
        write("api/src/test/ATest.java", "class ATest { int a; }");
        assertThat(run(FIXTURES)).containsExactly("api FIXTURES", "provider FIXTURES");
    }

    @Test
    void removed_renamed_and_outside_files_and_the_toolchain_are_changes() throws IOException {
        run(MAIN);
        Files.move(root.resolve("provider/src/main/A.java"), root.resolve("provider/src/main/B.java"));
        assertThat(run(MAIN)).containsExactly("provider MAIN");
        Files.delete(root.resolve("provider/src/main/B.java"));
        assertThat(run(MAIN)).containsExactly("provider MAIN");
        write("README.md", "# Page");
        assertThat(run(MAIN)).containsExactly("provider MAIN");
        toolchain = "26";
        assertThat(run(MAIN)).containsExactly("api MAIN", "provider MAIN");
    }

    @Test
    void output_and_rewritten_equal_files_are_no_changes() throws IOException {
        run(MAIN);
        write("provider/src/main/A.java", "class A {}");
        write("provider/target/provider.jar", "jar");
        write("provider/node_modules/vite/index.js", "js");
        assertThat(run(MAIN)).isEmpty();
    }

    @Test
    void a_failed_step_is_repeated_even_after_its_change_was_undone() throws IOException {
        run(MAIN);
        write("provider/src/main/A.java", "class");
        plan(MAIN).started(root.resolve("provider"));
        write("provider/src/main/A.java", "class A {}");
        assertThat(run(MAIN)).containsExactly("provider MAIN");
    }

    @Test
    void formatting_does_not_count_as_a_lint() throws IOException {
        assertThat(run(FORMAT)).containsExactly("provider FORMAT");
        assertThat(run(LINT)).contains("provider LINT");
        assertThat(run(FORMAT)).isEmpty();
        write("provider/src/test/ATest.java", "class ATest { int a; }");
        assertThat(run(LINT)).containsExactly("provider LINT");
    }

    @Test
    void the_id_of_an_execution_outranks_its_goal() {
        assertThat(Step.of("lint-compiler", List.of("testCompile"))).isEqualTo(LINT);
        assertThat(Step.of("default-testCompile", List.of("testCompile"))).isEqualTo(FIXTURES);
        assertThat(Step.of("default", List.of("integration-test", "verify"))).isEqualTo(Step.IT);
        assertThat(Step.of("page", List.of("exec"))).isEqualTo(MAIN);
    }

    /// @return the steps that ran for the provider
    private List<String> run(Step step) throws IOException {
        BuildPlan plan = plan(step);
        List<String> ran = new ArrayList<>();
        for (BuildModule module : modules) {
            plan.started(module.directory());
            plan.due(module.directory()).forEach(due -> ran.add(root.relativize(module.directory()) + " " + due));
            plan.succeeded(module.directory());
        }
        return ran;
    }

    private BuildPlan plan(Step step) throws IOException {
        return new BuildPlan(modules, List.of(root.resolve("provider")), Set.of(step), toolchain);
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }
}
