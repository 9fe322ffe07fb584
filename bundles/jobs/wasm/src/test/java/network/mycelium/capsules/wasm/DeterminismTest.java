package network.mycelium.capsules.wasm;

import static network.mycelium.capsules.wasm.Modules.command;
import static network.mycelium.capsules.wasm.Modules.shown;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import network.mycelium.capsules.wasm.TestNode.Finished;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeterminismTest {
    @TempDir
    static Path temp;

    private static TestNode node;

    @BeforeAll
    static void start() throws IOException {
        node = new TestNode(temp);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static Path books(String name, List<String> files) throws IOException {
        Path books = Files.createDirectory(temp.resolve(name));
        for (String file : files) {
            Files.writeString(books.resolve(file), file);
        }
        return books;
    }

    @Test
    void a_hundred_runs_with_clocks_randomness_nan_and_listings_give_one_outcome() throws Exception {
        byte[] module = command("(data (i32.const 100) \"books\")", """
                (drop (call $clock (i32.const 0) (i64.const 0) (i32.const 200)))
                (drop (call $clock (i32.const 1) (i64.const 0) (i32.const 208)))
                (i32.store (i32.const 416) (i32.const 1))
                (i64.store (i32.const 424) (i64.const 3600000000000))
                (drop (call $poll (i32.const 400) (i32.const 500) (i32.const 1) (i32.const 8)))
                (drop (call $clock (i32.const 1) (i64.const 0) (i32.const 216)))
                (drop (call $random (i32.const 224) (i32.const 8)))
                (f64.store (i32.const 232) (f64.div (f64.load (i32.const 600)) (f64.load (i32.const 600))))
                (f32.store (i32.const 240) (f32.add (f32.const 1) (f32.sqrt (f32.const -1))))
                (f64.store (i32.const 248) (f64.neg (f64.const nan:0x8000000000123)))
                (call $write (i32.const 1) (i32.const 200) (i32.const 56))
                (drop (call $open (i32.const 3) (i32.const 100) (i32.const 5) (i32.const 0)))
                (drop (call $fd_readdir (call $opened) (i32.const 1000) (i32.const 999) (i64.const 0) (i32.const 32)))
                (call $write (i32.const 2) (i32.const 1000) (i32.load (i32.const 32)))""");
        List<String> names = List.of("x2", "x10", "Z", "x 1");
        Path forward = books("forward", names);
        Path backward = books("backward", names.reversed());
        Finished first = node.job(module).input("books", forward).run();
        Set<List<Object>> outcomes =
                new HashSet<>(Set.of(List.of(first.outcome(), first.result().fuel())));
        for (int i = 1; i < 100; i++) {
            Finished run = node.job(module)
                    .input("books", i % 2 == 0 ? forward : backward)
                    .submitter(i < 50 ? "" : "other")
                    .run();
            outcomes.add(List.of(run.outcome(), run.result().fuel()));
        }
        assertThat(outcomes).hasSize(1);

        long[] values = shown(first);
        assertThat(values[0] / 1_000_000_000).isEqualTo(946_684_800);
        assertThat(Duration.ofNanos(values[2] - values[1]).toSeconds()).isEqualTo(3600);
        assertThat(values[4]).isEqualTo(0x7ff8_0000_0000_0000L);
        assertThat(values[5]).isEqualTo(0x7fc0_0000L);
        assertThat(values[6]).as("a NaN that is only moved keeps its payload").isEqualTo(0xfff8_0000_0000_0123L);
        assertThat(first.outcome().err()).containsSubsequence(".", "..", "Z", "x 1", "x10", "x2");
        assertThat(shown(
                        node.job(module).input("books", forward).seed("another").run())[3])
                .isNotEqualTo(values[3]);
    }

    @Test
    void a_run_sees_nothing_of_the_previous_one() throws Exception {
        byte[] module = command("""
                (global $count (mut i32) (i32.const 7))
                (table $table 1 funcref)
                (data $passive "abcd")""", """
                (call $show32 (global.get $count))
                (global.set $count (i32.const 8))
                (call $show32 (table.grow $table (ref.null func) (i32.const 5)))
                (call $show32 (memory.grow (i32.const 1)))
                (call $show (i64.load (i32.const 140000)))
                (memory.init $passive (i32.const 140000) (i32.const 0) (i32.const 4))
                (data.drop $passive)
                (call $show32 (call $mkdir (i32.const 4) (i32.const 140000) (i32.const 4)))
                (call $show32 (memory.grow (i32.const -1)))""");
        for (int i = 0; i < 2; i++) {
            Finished run = node.job(module).run();
            assertThat(shown(run)).containsExactly(7, 1, 2, 0, 0, 0xffff_ffffL);
            assertThat(run.outcome().files()).containsOnlyKeys("abcd/");
        }
    }

    @Test
    void every_way_out_of_a_function_returns_its_values_and_its_depth_and_charges_its_instructions() throws Exception {
        byte[] module = command("""
                (func $nothing)
                (func $pair (param $way i32) (result i32 i64)
                  (call $nothing)
                  (if (i32.eqz (local.get $way)) (then (return (i32.const 1) (i64.const 10))))
                  (block (result i32 i64)
                    (br_table 0 0 1 (i32.const 2) (i64.const 20) (local.get $way))))""", """
                (local $i i32) (local $sum i64)
                (loop
                  (call $pair (i32.rem_u (local.get $i) (i32.const 3)))
                  (local.set $sum (i64.add (local.get $sum)))
                  (drop)
                  (br_if 0 (i32.lt_u (local.tee $i (i32.add (local.get $i) (i32.const 1))) (i32.const 300000))))
                (call $show (local.get $sum))""");
        Finished run = node.job(module).run();
        assertThat(shown(run)).containsExactly(100_000 * (10 + 20 + 20));
        // An iteration has 15 instructions, and the function 7, 8 or 8.
        assertThat(run.result().fuel() - 100_000 * (3 * 15 + 7 + 8 + 8)).isBetween(1L, 300L);
    }

    @Test
    @Tag("slow")
    void a_function_that_exceeds_a_jvm_method_shares_globals_memory_and_fuel() throws Exception {
        String step = "(global.set $sum (i64.add (global.get $sum) (i64.load (i32.const 100))))";
        byte[] module = command(
                "(global $sum (mut i64) (i64.const 0)) (func $large %s (call $show (global.get $sum)))"
                        .formatted(step.repeat(6000)),
                "(i64.store (i32.const 100) (i64.const 2)) (call $large) (call $show (global.get $sum))");
        Finished run = node.job(module).run();
        assertThat(shown(run)).containsExactly(12_000, 12_000);
        assertThat(run.result().fuel()).isBetween(30_000L, 31_000L);
    }

    @Test
    void names_with_spaces_and_unicode_and_empty_directories_pass_in_and_out() throws Exception {
        byte[] module = command("(data (i32.const 100) \"größe 😀\")", """
                (call $show32 (call $open (i32.const 3) (i32.const 100) (i32.const 12) (i32.const 0)))
                (drop (call $fd_readdir (call $opened) (i32.const 1000) (i32.const 999) (i64.const 0) (i32.const 32)))
                (call $show32 (i32.load (i32.const 32)))
                (call $show32 (call $mkdir (i32.const 4) (i32.const 100) (i32.const 12)))""");
        Path empty = Files.createDirectory(temp.resolve("leer ä"));
        Finished run = node.job(module).input("größe 😀", empty).run();
        int dotEntries = 24 + 1 + 24 + 2;
        assertThat(shown(run)).containsExactly(0, dotEntries, 0);
        assertThat(run.outcome().files()).containsOnlyKeys("größe 😀/");
    }
}
