package network.mycelium.capsules.wasm.rewrite;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The functions of WASI preview 1. A signature has `i` for each `i32` and `l` for each `i64`.
final class WasiSignatures {
    static final String MODULE = "wasi_snapshot_preview1";

    private static final Map<String, String> PARAMETERS = Arrays.stream("""
            args_get:ii args_sizes_get:ii environ_get:ii environ_sizes_get:ii clock_res_get:ii clock_time_get:ili
            fd_advise:illi fd_allocate:ill fd_close:i fd_datasync:i fd_fdstat_get:ii fd_fdstat_set_flags:ii
            fd_fdstat_set_rights:ill fd_filestat_get:ii fd_filestat_set_size:il fd_filestat_set_times:illi
            fd_pread:iiili fd_prestat_get:ii fd_prestat_dir_name:iii fd_pwrite:iiili fd_read:iiii fd_readdir:iiili
            fd_renumber:ii fd_seek:ilii fd_sync:i fd_tell:ii fd_write:iiii path_create_directory:iii
            path_filestat_get:iiiii path_filestat_set_times:iiiilli path_link:iiiiiii path_open:iiiiillii
            path_readlink:iiiiii path_remove_directory:iii path_rename:iiiiii path_symlink:iiiii
            path_unlink_file:iii poll_oneoff:iiii proc_exit:i proc_raise:i sched_yield: random_get:ii
            sock_accept:iii sock_recv:iiiiii sock_send:iiiii sock_shutdown:ii""".split("\\s+", -1))
            .map(entry -> entry.split(":", -1))
            .collect(Collectors.toUnmodifiableMap(entry -> entry[0], entry -> entry[1]));

    private WasiSignatures() {}

    /// The parameters and the results, divided by a colon.
    static Optional<String> of(String function) {
        String results = function.equals("proc_exit") ? ":" : ":i";
        return Optional.ofNullable(PARAMETERS.get(function)).map(parameters -> parameters + results);
    }
}
