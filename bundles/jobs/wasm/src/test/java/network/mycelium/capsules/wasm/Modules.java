package network.mycelium.capsules.wasm;

import com.dylibso.chicory.wabt.Wat2Wasm;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/// Assembles small modules from the text format.
public final class Modules {
    private static final String PRELUDE = """
            (import "wasi_snapshot_preview1" "fd_write" (func $fd_write (param i32 i32 i32 i32) (result i32)))
            (import "wasi_snapshot_preview1" "fd_readdir" (func $fd_readdir (param i32 i32 i32 i64 i32) (result i32)))
            (import "wasi_snapshot_preview1" "fd_filestat_set_size" (func $set_size (param i32 i64) (result i32)))
            (import "wasi_snapshot_preview1" "fd_close" (func $close (param i32) (result i32)))
            (import "wasi_snapshot_preview1" "path_open"
              (func $path_open (param i32 i32 i32 i32 i32 i64 i64 i32 i32) (result i32)))
            (import "wasi_snapshot_preview1" "path_create_directory" (func $mkdir (param i32 i32 i32) (result i32)))
            (import "wasi_snapshot_preview1" "path_unlink_file" (func $unlink (param i32 i32 i32) (result i32)))
            (import "wasi_snapshot_preview1" "path_symlink" (func $symlink (param i32 i32 i32 i32 i32) (result i32)))
            (import "wasi_snapshot_preview1" "clock_time_get" (func $clock (param i32 i64 i32) (result i32)))
            (import "wasi_snapshot_preview1" "poll_oneoff" (func $poll (param i32 i32 i32 i32) (result i32)))
            (import "wasi_snapshot_preview1" "random_get" (func $random (param i32 i32) (result i32)))
            (import "wasi_snapshot_preview1" "proc_exit" (func $exit (param i32)))
            (import "wasi_snapshot_preview1" "args_sizes_get" (func $arguments (param i32 i32) (result i32)))
            (memory (export "memory") 2)
            (func $write (param $fd i32) (param $at i32) (param $length i32)
              (i32.store (i32.const 0) (local.get $at))
              (i32.store (i32.const 4) (local.get $length))
              (drop (call $fd_write (local.get $fd) (i32.const 0) (i32.const 1) (i32.const 8))))
            (func $show (param $value i64)
              (i64.store (i32.const 16) (local.get $value))
              (call $write (i32.const 1) (i32.const 16) (i32.const 8)))
            (func $show32 (param i32) (call $show (i64.extend_i32_u (local.get 0))))
            (func $open (param $directory i32) (param $at i32) (param $length i32) (param $mode i32) (result i32)
              (call $path_open (local.get $directory) (i32.const 0) (local.get $at) (local.get $length)
                (local.get $mode) (select (i64.const 66) (i64.const 2) (local.get $mode)) (i64.const 0)
                (i32.const 0) (i32.const 12)))
            (func $opened (result i32) (i32.load (i32.const 12)))
            """;

    private Modules() {}

    public static byte[] assemble(String text) {
        return Wat2Wasm.parse(text);
    }

    /// A command with these instructions. `$show` prints a value as eight bytes. `$open` returns an error number, and
    /// `$opened` the descriptor; a mode other than 0 opens for writing. Addresses below 64 are taken.
    public static byte[] command(String instructions) {
        return command("", instructions);
    }

    /// As [#command(String)], with more fields of the module.
    public static byte[] command(String fields, String instructions) {
        return assemble("(module %s %s (func (export \"_start\") %s))".formatted(PRELUDE, fields, instructions));
    }

    /// The values that `$show` printed.
    static long[] shown(TestNode.Finished run) {
        var bytes = ByteBuffer.wrap(run.outcome().out().getBytes(StandardCharsets.ISO_8859_1));
        long[] values = new long[bytes.remaining() / 8];
        bytes.order(ByteOrder.LITTLE_ENDIAN).asLongBuffer().get(values);
        return values;
    }
}
