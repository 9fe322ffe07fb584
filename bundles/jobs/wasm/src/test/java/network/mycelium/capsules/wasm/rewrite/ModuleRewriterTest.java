package network.mycelium.capsules.wasm.rewrite;

import static network.mycelium.capsules.wasm.Modules.assemble;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import run.endive.wasm.Parser;

class ModuleRewriterTest {
    private static final String HEADER = "0061736d01000000";

    private static byte[] sample() throws IOException {
        try (InputStream in = ModuleRewriterTest.class.getResourceAsStream("/samples/count.wasm")) {
            return in.readAllBytes();
        }
    }

    private static void assertRefused(byte[] module, String message) {
        assertThatThrownBy(() -> ModuleRewriter.check(module))
                .isInstanceOf(InvalidModuleException.class)
                .hasMessageContaining(message);
    }

    @Test
    void a_file_that_is_not_a_module_is_refused_with_the_targets() {
        assertRefused(new byte[0], "not a WebAssembly module");
        assertRefused("#!/bin/sh\necho hello\n".getBytes(StandardCharsets.UTF_8), "GOOS=wasip1");
        assertRefused(HexFormat.of().parseHex("0061736d0d000100"), "component (WASI 0.2)");
    }

    @Test
    void a_module_that_is_truncated_in_a_section_is_refused() throws Exception {
        byte[] module = sample();
        int accepted = 0;
        for (int length = 4; length < module.length; length++) {
            try {
                ModuleRewriter.check(Arrays.copyOf(module, length));
                accepted++;
            } catch (InvalidModuleException e) {
                assertThat(e.getMessage()).containsAnyOf("truncated", "_start");
            }
        }
        assertThat(accepted)
                .as("only the cut before the data section leaves a module")
                .isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            (func (export "main"))                                          | exports no function _start
            (func (export "_start") (param i32))                            | _start has parameters
            (import "env" "fork" (func))                                    | imports env.fork
            (import "wasi_snapshot_preview1" "fork" (func))                 | imports wasi_snapshot_preview1.fork
            (import "wasi_snapshot_preview1" "fd_close" (func (param i64))) | fd_close with a wrong type
            (import "env" "memory" (memory 1))                              | imports env.memory
            (import "wasi" "thread-spawn" (func (param i32) (result i32)))  | -pthread
            """)
    void a_module_that_is_not_a_wasi_command_is_refused(String fields, String message) {
        assertRefused(assemble("(module " + fields + ")"), message);
    }

    @ParameterizedTest
    @CsvSource({
        "050401030101, -pthread",
        "0503010401, --target=wasm32-wasip1",
        "05050200010001, -mno-multimemory",
        "01050160017b00, -mno-simd128",
        "0103015f00, -mno-gc",
        "0d0100, -fno-exceptions",
        "0e00, unknown or out of order",
        "0105ffffffff0f, truncated"
    })
    void a_section_outside_the_profile_is_refused_with_the_flag(String section, String message) {
        assertRefused(HexFormat.of().parseHex(HEADER + section), message);
    }

    /// Each body has no parameters, and the module has no globals.
    @ParameterizedTest
    @CsvSource({
        "00fd0c0b, -mno-simd128",
        "00fe03000b, -pthread",
        "0012000b, -mno-tail-call",
        "001f40000b0b, -fno-exceptions",
        "00420024000b, global 0 does not exist",
        "00410021000b, local 0 does not exist",
        "000c010b, label 1 does not exist",
        "000b010b, unexpected bytes",
        "01ffffffff0f7f0b, more than 40000 locals"
    })
    void code_cannot_leave_the_profile_or_reach_the_counters(String body, String message) {
        int length = body.length() / 2;
        String code = "0a%02x01%02x%s".formatted(length + 2, length, body);
        assertRefused(HexFormat.of().parseHex(HEADER + "010401600000" + "03020100" + code), message);
    }

    @Test
    void the_result_is_valid_and_has_two_more_globals() throws Exception {
        byte[] module = sample();
        assertThat(Parser.parse(ModuleRewriter.rewrite(module, _ -> true))
                        .globalSection()
                        .globalCount())
                .isEqualTo(Parser.parse(module).globalSection().globalCount() + 2);
    }

    @Test
    void a_mutated_module_is_accepted_or_refused_but_never_breaks_the_check() throws Exception {
        byte[] module = sample();
        var random = new Random(1);
        int refused = 0;
        for (int i = 0; i < 10_000; i++) {
            byte[] mutated = module.clone();
            for (int changes = 1 + random.nextInt(4); changes > 0; changes--) {
                mutated[random.nextInt(mutated.length)] = (byte) random.nextInt(256);
            }
            try {
                ModuleRewriter.check(mutated);
            } catch (InvalidModuleException _) {
                refused++;
            }
        }
        assertThat(refused).isBetween(1, 9_999);
    }

    /// The node checks modules in its own heap. Each `unreachable` grows tenfold in the rewritten code.
    @Test
    void the_check_copies_nothing_of_a_large_module() throws Exception {
        byte[] start = HexFormat.of().parseHex(HEADER + "010401600000" + "03020100" + "070a01065f73746172740000");
        byte[] zeros = new byte[2 << 20];
        var body = new BinaryWriter().write(zeros, 0, zeros.length).u8(Opcodes.END);
        var data = new BinaryWriter().u32(1).u8(1).u32(zeros.length).write(zeros, 0, zeros.length);
        byte[] module = new BinaryWriter()
                .write(start, 0, start.length)
                .u8(10)
                .sized(new BinaryWriter().u32(1).sized(body))
                .u8(11)
                .sized(data)
                .toByteArray();
        ModuleRewriter.check(sample());
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        ModuleRewriter.check(module);
        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(1 << 20);
    }
}
