package network.mycelium.capsules.wasm.wasi;

import java.io.DataOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.function.Consumer;
import network.mycelium.capsules.wasm.wire.Cause;
import network.mycelium.capsules.wasm.wire.Task;
import network.mycelium.files.Sha256;
import run.endive.runtime.Memory;
import run.endive.runtime.WasmFunctionHandle;

/// The functions of WASI preview 1 for one run. Their results depend only on the task and the program.
public final class Wasi {
    private static final int CALL_FUEL = 200;

    private final Task task;
    private final Memory memory;
    private final Fuel fuel;
    private final MemoryFileSystem files;
    private final DescriptorTable descriptors;
    private final DescriptorCalls open;
    private final PathCalls paths;
    private final VirtualClock clock;
    private byte[] randomKey;
    private long randomBlocks;

    /// The program's output goes to `node` as frames.
    public Wasi(Task task, Memory memory, Quota memoryQuota, Fuel fuel, MemoryFileSystem files, DataOutputStream node) {
        this.task = task;
        this.memory = memory;
        this.fuel = fuel;
        this.files = files;
        descriptors = new DescriptorTable(files, memoryQuota);
        open = new DescriptorCalls(descriptors, files, fuel, new Quota(task.outputBytes(), Cause.OUTPUT), node);
        paths = new PathCalls(descriptors, files);
        clock = new VirtualClock(fuel);
    }

    /// The function with this name.
    public WasmFunctionHandle function(String name) {
        Consumer<Call> implementation = implementation(name);
        return (_, arguments) -> {
            fuel.charge(CALL_FUEL);
            try {
                implementation.accept(new Call(memory, arguments));
                return new long[] {0};
            } catch (Errno.Failure failure) {
                return new long[] {failure.errno.code};
            }
        };
    }

    private Consumer<Call> implementation(String name) {
        return switch (name) {
            case "args_get" -> call -> texts(call, task.arguments());
            case "args_sizes_get" -> call -> sizes(call, task.arguments());
            case "environ_get" -> call -> texts(call, task.environment());
            case "environ_sizes_get" -> call -> sizes(call, task.environment());
            case "clock_res_get" -> this::resolution;
            case "clock_time_get" -> call -> call.putLong(2, clock.now(call.i32(0)));
            case "poll_oneoff" -> call -> clock.poll(call, descriptors);
            case "random_get" -> this::random;
            case "sched_yield" -> _ -> {};
            case "proc_exit" ->
                call -> {
                    throw new Termination(Cause.EXIT, call.i32(0) & 0xff);
                };
            // File times are fixed, and there is no disk to advise or to sync.
            case "fd_advise", "fd_datasync", "fd_sync", "fd_filestat_set_times" -> open::of;
            case "path_filestat_set_times" -> call -> paths.locate(call, 0, 2).existing();
            case "fd_allocate" -> open::allocate;
            case "fd_close" -> call -> descriptors.close(call.i32(0));
            case "fd_fdstat_get" -> open::descriptorStatus;
            case "fd_fdstat_set_flags" -> call -> open.of(call).flags = call.i32(1);
            case "fd_filestat_get" -> call -> call.put(1, DescriptorCalls.fileStatus(open.of(call).inode));
            case "fd_filestat_set_size" -> open::setSize;
            case "fd_pread" -> open::positionedRead;
            case "fd_prestat_get" -> open::preopenStatus;
            case "fd_prestat_dir_name" -> open::preopenName;
            case "fd_pwrite" -> open::positionedWrite;
            case "fd_read" -> open::read;
            case "fd_readdir" -> open::readDirectory;
            case "fd_renumber" -> call -> descriptors.renumber(call.i32(0), call.i32(1));
            case "fd_seek" -> open::seek;
            case "fd_tell" -> open::tell;
            case "fd_write" -> open::write;
            case "path_create_directory" -> call -> files.create(paths.locate(call, 0, 1), true);
            case "path_filestat_get" ->
                call -> call.put(
                        4, DescriptorCalls.fileStatus(paths.locate(call, 0, 2).existing()));
            case "path_open" -> paths::open;
            case "path_readlink" -> paths::readLink;
            case "path_remove_directory" -> call -> files.remove(paths.locate(call, 0, 1), true);
            case "path_rename" -> call -> files.rename(paths.locate(call, 0, 1), paths.locate(call, 3, 4));
            case "path_unlink_file" -> call -> files.remove(paths.locate(call, 0, 1), false);
            case "path_link", "path_symlink" -> failing(Errno.PERM);
            case "sock_accept", "sock_recv", "sock_send", "sock_shutdown" -> failing(Errno.NOTSOCK);
            case "fd_fdstat_set_rights", "proc_raise" -> failing(Errno.NOTSUP);
            default -> throw new IllegalArgumentException("WASI preview 1 has no function " + name);
        };
    }

    private static Consumer<Call> failing(Errno errno) {
        return _ -> {
            throw new Errno.Failure(errno);
        };
    }

    private void resolution(Call call) {
        var _ = clock.now(call.i32(0));
        call.putLong(1, 1);
    }

    private void sizes(Call call, List<String> texts) {
        int bytes = 0;
        for (String text : texts) {
            bytes += terminated(text).length;
        }
        fuel.chargeBytes(bytes);
        call.putInt(0, texts.size());
        call.putInt(1, bytes);
    }

    private void texts(Call call, List<String> texts) {
        int address = call.i32(1);
        for (int i = 0; i < texts.size(); i++) {
            byte[] text = terminated(texts.get(i));
            fuel.chargeBytes(text.length);
            memory.writeI32(call.i32(0) + 4 * i, address);
            memory.write(address, text);
            address += text.length;
        }
    }

    private static byte[] terminated(String text) {
        return (text + "\0").getBytes(StandardCharsets.UTF_8);
    }

    /// Each block of 32 bytes is the SHA-256 of the seed's SHA-256 and a counter.
    private void random(Call call) {
        int length = call.i32(1);
        call.requireRange(call.i32(0), length);
        fuel.charge(8L * length);
        MessageDigest digest = Sha256.start();
        if (randomKey == null) {
            randomKey = digest.digest(task.seed().getBytes(StandardCharsets.UTF_8));
        }
        for (int done = 0; done < length; done += 32) {
            digest.update(randomKey);
            byte[] block = digest.digest(Call.bytes(Call.structure(8).putLong(randomBlocks++)));
            memory.write(call.i32(0) + done, block, 0, Math.min(32, length - done));
        }
    }
}
