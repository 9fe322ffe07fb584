package network.mycelium.itests;

import com.dylibso.chicory.wabt.Wat2Wasm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestBundle;

/// The programs that the roles of [RolesIT] bring.
final class RoleProbes {
    private static final String BUNDLE = """
            package probe;
            import java.util.*;
            import network.mycelium.identity.*;
            import network.mycelium.node.command.*;
            import org.osgi.framework.*;

            public class Probe implements BundleActivator, CommandGroup {
                private BundleContext context;

                public void start(BundleContext context) {
                    this.context = context;
                    context.registerService(CommandGroup.class, this, null);
                }
                public void stop(BundleContext context) {}

                public CommandList commands() {
                    return CommandList.of("probe", Command.named("unseal", "Print sealed values").runs(a -> unseal()));
                }

                private String unseal() {
                    var sealed = context.getService(context.getServiceReference(SealedStatements.class));
                    var all = new StringJoiner("\\n");
                    for (String kind : List.of(SealedStatements.SECRET, SealedStatements.CONFIG)) {
                        for (Statement each : sealed.of(kind)) {
                            try {
                                all.add(new String(sealed.read(kind, each.key())));
                            } catch (IdentityException e) {
                                all.add(e.getMessage());
                            }
                        }
                    }
                    return all.toString();
                }
            }
            """;

    /// Addresses: 0 a buffer's place and length, 8 a count, 12 a descriptor, 64 the word "done", 1024 the arguments.
    private static final String MODULE = """
            (module
              (import "wasi_snapshot_preview1" "args_get" (func $arguments (param i32 i32) (result i32)))
              (import "wasi_snapshot_preview1" "fd_read" (func $read (param i32 i32 i32 i32) (result i32)))
              (import "wasi_snapshot_preview1" "fd_write" (func $write (param i32 i32 i32 i32) (result i32)))
              (import "wasi_snapshot_preview1" "sock_accept" (func $accept (param i32 i32 i32) (result i32)))
              (import "wasi_snapshot_preview1" "sock_send" (func $send (param i32 i32 i32 i32 i32) (result i32)))
              (import "wasi_snapshot_preview1" "path_open"
                (func $path_open (param i32 i32 i32 i32 i32 i64 i64 i32 i32) (result i32)))
              (memory (export "memory") 2)
              (data (i32.const 64) "done")
              (func $buffer (param $at i32) (param $length i32) (result i32)
                (i32.store (i32.const 0) (local.get $at))
                (i32.store (i32.const 4) (local.get $length))
                (i32.const 0))
              (func $put (param $fd i32) (param $at i32) (param $length i32)
                (drop (call $write (local.get $fd) (call $buffer (local.get $at) (local.get $length))
                  (i32.const 1) (i32.const 8))))
              (func $done (param $fd i32) (call $put (local.get $fd) (i32.const 64) (i32.const 4)))
              (func $opens (param $directory i32) (param $path i32) (param $creates i32) (result i32) (local $end i32)
                (local.set $end (local.get $path))
                (loop $scan
                  (local.set $end (i32.add (local.get $end) (i32.const 1)))
                  (br_if $scan (i32.load8_u (local.get $end))))
                (i32.eqz (call $path_open (local.get $directory) (i32.const 1) (local.get $path)
                  (i32.sub (local.get $end) (local.get $path)) (local.get $creates)
                  (select (i64.const 66) (i64.const 2) (local.get $creates))
                  (i64.const 0) (i32.const 0) (i32.const 12))))
              (func $print (param $fd i32)
                (loop $copy
                  (i32.store (i32.const 8) (i32.const 0))
                  (drop (call $read (local.get $fd) (call $buffer (i32.const 65536) (i32.const 65536))
                    (i32.const 1) (i32.const 8)))
                  (if (i32.load (i32.const 8))
                    (then (call $put (i32.const 1) (i32.const 65536) (i32.load (i32.const 8))) (br $copy)))))
              (func $try (param $act i32) (param $fd i32) (param $path i32)
                (if (i32.eq (local.get $act) (i32.const 0x72)) (then
                  (if (call $opens (local.get $fd) (local.get $path) (i32.const 0))
                    (then (call $print (i32.load (i32.const 12)))))))
                (if (i32.eq (local.get $act) (i32.const 0x77)) (then
                  (if (call $opens (local.get $fd) (local.get $path) (i32.const 1))
                    (then (call $done (i32.load (i32.const 12)))))))
                (if (i32.eq (local.get $act) (i32.const 0x73)) (then
                  (if (i32.or
                        (i32.eqz (call $accept (local.get $fd) (i32.const 0) (i32.const 12)))
                        (i32.eqz (call $send (local.get $fd) (call $buffer (i32.const 64) (i32.const 4))
                          (i32.const 1) (i32.const 0) (i32.const 8))))
                    (then (call $done (i32.const 1)))))))
              (func (export "_start") (local $act i32) (local $fd i32)
                (drop (call $arguments (i32.const 1024) (i32.const 2048)))
                (local.set $act (i32.load8_u (i32.load (i32.const 1028))))
                (if (i32.eq (local.get $act) (i32.const 0x67)) (then
                  (if (i32.ne (memory.grow (i32.const 1024)) (i32.const -1)) (then (call $done (i32.const 1))))))
                (loop $each
                  (call $try (local.get $act) (local.get $fd) (i32.load (i32.const 1032)))
                  (call $try (local.get $act) (local.get $fd) (i32.load (i32.const 1036)))
                  (call $try (local.get $act) (local.get $fd) (i32.load (i32.const 1040)))
                  (br_if $each (i32.lt_u (local.tee $fd (i32.add (local.get $fd) (i32.const 1))) (i32.const 16))))))
            """;

    private RoleProbes() {}

    /// A bundle for a node's owner, since no command shows a secret. `probe unseal` prints all that the node can open.
    static Path bundle(Path directory) throws IOException {
        TestBundle bundle = TestBundle.named("probe", "1.0.0")
                .component("probe")
                .add("Bundle-Activator", "probe.Probe")
                .add("Import-Package", "org.osgi.framework")
                .add("Import-Package", "network.mycelium.identity")
                .add("Import-Package", "network.mycelium.node.command")
                .source("probe.Probe", BUNDLE);
        try (Stream<Path> files = Files.walk(NodeProcess.dist())) {
            files.filter(file -> file.getFileName().toString().matches(".*\\.api-[0-9].*\\.jar"))
                    .forEach(bundle::compiledWith);
        }
        return bundle.write(directory);
    }

    /// A module with the arguments `ACT PATH PATH PATH`. `read` prints and `write` creates each path, below each
    /// descriptor. `grow` takes 64 MiB, and `socket` uses each descriptor as one; both print "done" if that worked.
    static Path module(Path directory) throws IOException {
        return Files.write(directory.resolve("probe.wasm"), Wat2Wasm.parse(MODULE));
    }
}
