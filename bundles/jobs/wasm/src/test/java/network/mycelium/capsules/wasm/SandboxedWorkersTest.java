package network.mycelium.capsules.wasm;

import static network.mycelium.capsules.runner.RunLimits.DEFAULT;
import static network.mycelium.capsules.wasm.Modules.command;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import network.mycelium.capsules.runner.SharedCapacity;
import network.mycelium.node.TestCommands;
import network.mycelium.support.sandbox.SandboxedJvm.Limits;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The library's `SandboxTest` tries the sandbox itself from inside.
@Tag("slow")
class SandboxedWorkersTest {
    private static final byte[] MODULE = command("(call $show (i64.const 1))");

    private TestNode node;

    @BeforeEach
    void start(@TempDir Path temp) throws IOException {
        node = new TestNode(temp);
    }

    @AfterEach
    void nothing_stays_reserved() {
        node.close();
        assertThat(node.reservations).hasValue(0);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void a_worker_is_confined_and_the_status_says_so() throws Exception {
        var commands = new TestCommands(node.component);
        assertThat(commands.run("wasm", "status").out()).contains("Sandbox: not known until a worker starts");
        node.job(MODULE).run();
        Path status = Path.of("/proc/" + node.workers().getFirst().pid(), "status");
        assertThat(Files.readAllLines(status)).contains("Seccomp:\t2", "NoNewPrivs:\t1", "CapEff:\t0000000000000000");
        assertThat(commands.run("wasm", "status").out()).contains("Sandbox: system call filter");
    }

    /// All in MiB. The full size for a module of 1 MiB is 96 + 256 + 400.
    @ParameterizedTest
    @CsvSource({"256, 8000, 496, 752", "256, 100, 100, 356", "256, 0, 0, 256", "16, 200, 200, 216", "4000, 50, 0, 752"})
    void a_compiler_is_limited_to_the_memory_of_its_job_and_its_reservation(
            long job, long free, long reserved, long limit) throws IOException {
        node.freeBytes = free << 20;
        try (var memory = new CompilerMemory(node, 1 << 20, job << 20, Optional.empty())) {
            assertThat(node.compilerBytes).hasValue(reserved << 20);
            assertThat(memory.limits().memoryBytes()).isEqualTo(limit << 20);
        }
    }

    @Test
    void a_compiler_that_does_not_fit_is_refused_until_memory_is_free() throws Exception {
        TestNode.Job job = node.job(MODULE).limits(DEFAULT.withMemoryBytes(16 << 20));
        node.freeBytes = 32 << 20;
        assertThatThrownBy(job::run).isInstanceOf(IOException.class).hasMessageContaining("more than the 48 MiB");
        assertThat(node.component.look().problems()).isEmpty();
        node.freeBytes = 1 << 30;
        assertThat(job.run().result().exitCode()).isZero();
    }

    @Test
    void a_module_that_fills_a_reduced_heap_is_left_to_other_nodes() throws IOException {
        // In binary, because assembling it would take minutes: a type, a function, a memory, their exports, and a body
        // of 2^20 bytes that drops constants.
        String sections = "0061736d01000000" + "010401600000" + "03020100" + "0503010001"
                + "071302065f73746172740000066d656d6f72790200";
        byte[] large =
                HexFormat.of().parseHex(sections + "0a84804001808040" + "00" + "41011a".repeat(349_524) + "01010b");
        node.freeBytes = 0;
        assertThatThrownBy(node.job(large).limits(DEFAULT.withMemoryBytes(136 << 20))::run)
                .isInstanceOf(IOException.class)
                .hasMessageContaining("more than the 136 MiB");
        assertThat(node.component.look().problems()).isEmpty();
    }

    @Test
    void a_compiler_for_another_member_stays_within_what_is_shared() throws IOException {
        var shared = Optional.of(new SharedCapacity(100, 300 << 20));
        try (var memory = new CompilerMemory(node, 1 << 20, 256 << 20, shared)) {
            assertThat(memory.limits()).isEqualTo(new Limits(204 << 20, 300 << 20, 100, true));
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void the_workers_of_other_members_together_stay_within_what_the_owner_shares() throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "needs root");
        byte[] large = command(
                "(drop (memory.grow (i32.const 3200))) (memory.fill (i32.const 0) (i32.const 1) (i32.const 209715200))");
        var terms = new AtomicReference<>(new SharedCapacity(1000, 192 << 20));
        TestNode.Job job = node.job(large).shared(terms::get);
        assertThatThrownBy(job::run)
                .isInstanceOf(IOException.class)
                .hasMessageContaining("more than the 192 MiB that this node shares");
        assertThat(node.job(large).run().result().exitCode())
                .as("the owner's own job")
                .isZero();

        terms.set(new SharedCapacity(2000, 512 << 20));
        assertThat(job.run().result().exitCode()).isZero();
        assertThat(new TestCommands(node.component).run("wasm", "status").out()).doesNotContain("Not applied");
        assertThat(node.workers()).hasSize(2);

        terms.set(SharedCapacity.NONE);
        await().untilAsserted(
                        () -> assertThat(node.workers()).as("after a pause").hasSize(1));
    }
}
