package network.mycelium.capsules.wasm;

import static network.mycelium.capsules.runner.RunLimits.DEFAULT;
import static network.mycelium.capsules.wasm.Modules.command;
import static network.mycelium.capsules.wasm.Modules.shown;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import network.mycelium.capsules.runner.Limit;
import network.mycelium.capsules.runner.RunResult;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Programs without loops, whose work the fuel has to limit all the same.
@Tag("slow")
class FuelTest {
    @TempDir
    Path temp;

    private TestNode node;

    @BeforeEach
    void start() throws IOException {
        node = new TestNode(temp);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private RunResult run(byte[] module, long fuel) throws Exception {
        return node.job(module).limits(DEFAULT.withFuel(fuel)).run().result();
    }

    /// The growth shows in the peak memory if the program gets that far.
    @Test
    void calls_in_a_row_stop_when_the_fuel_is_used() throws Exception {
        byte[] module = command(
                "(func $leaf %s)".formatted("(nop)".repeat(100)),
                "(call $leaf)".repeat(100) + "(drop (memory.grow (i32.const 100)))");
        RunResult result = run(module, 1000);
        assertThat(result.limit()).contains(Limit.FUEL);
        assertThat(result.usage().memoryBytes()).isLessThan(1 << 20);
    }

    @Test
    void a_large_function_pays_before_it_recurses() throws Exception {
        byte[] module = command(
                "(func $down (param $n i32) %s %s)".formatted("(nop)".repeat(70_000), """
                (if (i32.eqz (local.get $n)) (then (call $exit (i32.const 0))))
                (call $down (i32.sub (local.get $n) (i32.const 1)))"""),
                "(call $down (i32.const 100))");
        assertThat(run(module, 1_000_000).limit()).contains(Limit.FUEL);
        assertThat(run(module, 8_000_000).fuel()).isBetween(7_070_000L, 7_072_000L);
    }

    @Test
    void memory_init_is_charged_for_the_bytes_that_it_copies() throws Exception {
        byte[] module = command("(data $large \"%s\")".formatted("a".repeat(80_000)), """
                (memory.init $large (i32.const 100) (i32.const 0) (i32.const 8))
                (call $show (i64.load (i32.const 100)))""");
        TestNode.Finished run = node.job(module).run();
        assertThat(shown(run)).containsExactly(0x6161_6161_6161_6161L);
        assertThat(run.result().fuel()).isLessThan(1000);
    }
}
