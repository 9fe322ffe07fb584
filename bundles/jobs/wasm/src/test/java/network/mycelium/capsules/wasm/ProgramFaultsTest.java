package network.mycelium.capsules.wasm;

import static network.mycelium.capsules.runner.RunLimits.DEFAULT;
import static network.mycelium.capsules.wasm.Modules.command;
import static network.mycelium.capsules.wasm.Modules.shown;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import network.mycelium.capsules.runner.Limit;
import network.mycelium.capsules.runner.RunLimits;
import network.mycelium.capsules.runner.RunResult;
import network.mycelium.capsules.wasm.TestNode.Finished;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// All faults are functions of one module, so one worker survives them all.
class ProgramFaultsTest {
    private static final RunLimits LIMITS = DEFAULT.withMemoryBytes(128 << 20);
    private static final String FIELDS = """
            (table $table 1 funcref)
            (data (i32.const 100) "a/../../secret")
            (data (i32.const 120) "/etc/passwd")
            (func $recurse (call $recurse))
            (func $wide (param i64) (local %s) (call $wide (local.get 0)))
            (func $tree (param $n i32)
              (if (local.get $n)
                (then (call $tree (i32.sub (local.get $n) (i32.const 1)))
                      (call $tree (i32.sub (local.get $n) (i32.const 1))))))
            (func $create (drop (call $open (i32.const 4) (i32.const 100) (i32.const 1) (i32.const 1))))
            """.formatted("i64 ".repeat(200));

    private enum Fault {
        LOOP("(loop (br 0))"),
        TREE("(call $tree (i32.const 60))"),
        FILL("(loop (memory.fill (i32.const 0) (i32.const 1) (i32.const 131072)) (br 0))"),
        RECURSION("(call $recurse)"),
        WIDE_RECURSION("(call $wide (i64.const 0))"),
        GROWTH("(loop (drop (memory.grow (i32.const 16))) (br 0))"),
        TABLE("(drop (table.grow $table (ref.null func) (i32.const 9000000)))"),
        OUTPUT("(loop (call $write (i32.const 1) (i32.const 64) (i32.const 600))"
                + " (call $write (i32.const 2) (i32.const 64) (i32.const 600)) (br 0))"),
        FULL("(call $create) (loop (call $write (call $opened) (i32.const 0) (i32.const 100000)) (br 0))"),
        HUGE_FILE("(call $create) (drop (call $set_size (call $opened) (i64.const 0x7fffffffffffffff)))"),
        REUSED_SPACE("""
                (loop (call $create) (call $write (call $opened) (i32.const 0) (i32.const 100000))
                  (drop (call $unlink (i32.const 4) (i32.const 100) (i32.const 1))) (drop (call $close (call $opened)))
                  (br_if 0 (i32.lt_u (local.tee $n (i32.add (local.get $n) (i32.const 1))) (i32.const 50))))"""),
        MANY_FILES("""
                (loop
                  (i32.store (i32.const 64)
                    (i32.or (i32.const 0x40404040) (i32.and (local.get $n) (i32.const 0x3f3f3f3f))))
                  (drop (call $mkdir (i32.const 4) (i32.const 64) (i32.const 4)))
                  (local.set $n (i32.add (i32.or (local.get $n) (i32.const 0xc0c0c0c0)) (i32.const 1))) (br 0))"""),
        DEEP_PATH("""
                (local.set $n (i32.const 4))
                (loop (drop (call $mkdir (local.get $n) (i32.const 100) (i32.const 1)))
                  (drop (call $open (local.get $n) (i32.const 100) (i32.const 1) (i32.const 0)))
                  (br_if 0 (i32.lt_u (local.tee $n (call $opened)) (i32.const 600))))"""),
        ESCAPE("""
                (drop (call $mkdir (i32.const 4) (i32.const 100) (i32.const 1)))
                (call $show32 (call $open (i32.const 4) (i32.const 100) (i32.const 14) (i32.const 1)))
                (call $show32 (call $open (i32.const 3) (i32.const 102) (i32.const 2) (i32.const 0)))
                (call $show32 (call $open (i32.const 3) (i32.const 120) (i32.const 11) (i32.const 0)))
                (call $show32
                  (call $symlink (i32.const 120) (i32.const 11) (i32.const 4) (i32.const 108) (i32.const 6)))
                (call $show32 (call $open (i32.const 3) (i32.const 100) (i32.const 1) (i32.const 1)))"""),
        LAST_BYTES("(call $show (i64.load offset=131060 (i32.const 4)))"),
        LOAD_PAST_END("(drop (i64.load offset=131060 (i32.const 5)))"),
        WRAPPED_STORE("(i32.store offset=8 (i32.const -4) (i32.const 1))"),
        WRAPPED_COPY("(memory.copy (i32.const 8) (i32.const 8) (i32.const -4))"),
        WRAPPED_FILL("(memory.fill (i32.const 8) (i32.const 0) (i32.const -4))"),
        BUFFER_PAST_END("(call $write (i32.const 1) (i32.const 131000) (i32.const 100))"),
        DIVISION("(call $create) (drop (i32.div_u (i32.const 1) (local.get $n)))");

        private final String code;

        Fault(String code) {
            this.code = code;
        }
    }

    @TempDir
    static Path temp;

    private static TestNode node;
    private static byte[] module;

    @BeforeAll
    static void start() throws IOException {
        node = new TestNode(temp);
        var fields = new StringBuilder(FIELDS);
        var start = new StringBuilder("(drop (call $arguments (i32.const 32) (i32.const 36)))");
        for (Fault fault : Fault.values()) {
            fields.append("(func $%s (local $n i32) %s)".formatted(fault, fault.code));
            start.append("(if (i32.eq (i32.load (i32.const 32)) (i32.const %s)) (then (call $%s) (return)))"
                    .formatted(1 + arguments(fault).length, fault));
        }
        module = command(fields.toString(), start.toString());
    }

    @AfterAll
    static void stop() {
        assertThat(node.metric("worker_starts_total")).isLessThanOrEqualTo(1);
        node.close();
    }

    /// The number of arguments selects the fault.
    private static String[] arguments(Fault fault) {
        return "x".repeat(1 + List.of(Fault.values()).indexOf(fault)).split("", 0);
    }

    private static Finished run(Fault fault, RunLimits limits) throws Exception {
        return node.job(module).arguments(arguments(fault)).limits(limits).run();
    }

    private static Finished assertLimited(Fault fault, RunLimits limits, Limit limit, String reason) throws Exception {
        Finished run = run(fault, limits);
        assertThat(run.result().reason()).as("%s", fault).contains(reason);
        assertThat(run.result().limit()).contains(limit);
        assertThat(run.result().exitCode()).isEqualTo(RunResult.LIMITED);
        assertThat(run.result().reproducible()).isTrue();
        assertThat(run.outcome().files()).isEmpty();
        return run;
    }

    @Test
    void endless_work_ends_at_the_fuel_limit() throws Exception {
        for (Fault fault : List.of(Fault.LOOP, Fault.TREE, Fault.FILL)) {
            Finished run = assertLimited(fault, LIMITS.withFuel(1_000_000), Limit.FUEL, "fuel limit of 1000000");
            assertThat(run.result().fuel()).isEqualTo(1_000_000);
        }
    }

    @Test
    void recursion_ends_at_the_stack_limit() throws Exception {
        assertLimited(Fault.RECURSION, LIMITS, Limit.STACK, "stack limit of 50000 frames");
        assertLimited(Fault.WIDE_RECURSION, LIMITS, Limit.STACK, "stack limit of 50000 frames");
    }

    @Test
    void growth_of_memory_tables_or_files_ends_at_the_memory_limit() throws Exception {
        for (Fault fault : List.of(Fault.GROWTH, Fault.TABLE, Fault.FULL)) {
            Finished run = assertLimited(fault, LIMITS, Limit.MEMORY, "memory limit of 128 MiB");
            assertThat(run.result().usage().memoryBytes()).isLessThanOrEqualTo(LIMITS.memoryBytes());
        }
        assertLimited(Fault.HUGE_FILE, LIMITS.withFileBytes(Long.MAX_VALUE), Limit.MEMORY, "memory limit");
    }

    @Test
    void inputs_count_against_the_memory_limit() throws Exception {
        Path input = Files.write(temp.resolve("large"), new byte[2 << 20]);
        Finished run = node.job(module)
                .input("large", input)
                .limits(LIMITS.withMemoryBytes(2 << 20))
                .run();
        assertThat(run.result().limit()).contains(Limit.MEMORY);
        assertThat(run.result().reason()).isEqualTo("The inputs exceed the memory limit of 2 MiB.");
    }

    @Test
    void endless_output_is_cut_at_the_limit() throws Exception {
        Finished run = assertLimited(Fault.OUTPUT, LIMITS.withOutputBytes(2048), Limit.OUTPUT, "output limit of 2 KiB");
        assertThat(run.outcome().out()).hasSize(1200);
        assertThat(run.outcome().err()).hasSize(848);
    }

    @Test
    void a_full_output_directory_ends_the_program() throws Exception {
        assertLimited(Fault.FULL, LIMITS.withFileBytes(1 << 20), Limit.FILES, "1 MiB in /out");
        assertLimited(Fault.HUGE_FILE, LIMITS, Limit.FILES, "1 GiB in /out");
        assertLimited(Fault.MANY_FILES, LIMITS, Limit.FILES, "100000 files");
        assertLimited(Fault.DEEP_PATH, LIMITS, Limit.FILES, "1024 bytes for a path");
    }

    @Test
    void a_deleted_file_returns_its_space() throws Exception {
        assertThat(run(Fault.REUSED_SPACE, LIMITS.withFileBytes(100_000))
                        .result()
                        .reason())
                .isEmpty();
    }

    @Test
    void parent_paths_and_links_reach_nothing_and_inputs_are_read_only() throws Exception {
        Finished run = run(Fault.ESCAPE, LIMITS);
        long notPermitted = 63;
        long readOnly = 69;
        assertThat(shown(run)).containsExactly(notPermitted, notPermitted, notPermitted, notPermitted, readOnly);
        assertThat(run.outcome().files()).isEqualTo(Map.of("a/", ""));
        assertThat(temp.resolve("secret")).doesNotExist();
    }

    @Test
    void an_access_outside_the_memory_traps() throws Exception {
        assertThat(shown(run(Fault.LAST_BYTES, LIMITS))).containsExactly(0);
        for (Fault fault : List.of(
                Fault.LOAD_PAST_END,
                Fault.WRAPPED_STORE,
                Fault.WRAPPED_COPY,
                Fault.WRAPPED_FILL,
                Fault.BUFFER_PAST_END)) {
            assertThat(run(fault, LIMITS).result().reason())
                    .as("%s", fault)
                    .isEqualTo("The program trapped: out of bounds memory access.");
        }
    }

    @Test
    void a_trap_names_no_limit_and_keeps_the_files() throws Exception {
        Finished run = run(Fault.DIVISION, LIMITS);
        assertThat(run.result().exitCode()).isEqualTo(RunResult.TRAPPED);
        assertThat(run.result().limit()).isEmpty();
        assertThat(run.result().reason()).contains("divide by zero");
        assertThat(run.outcome().files()).containsOnlyKeys("a");
    }
}
