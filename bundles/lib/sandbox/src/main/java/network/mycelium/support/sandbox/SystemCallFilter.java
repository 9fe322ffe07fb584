package network.mycelium.support.sandbox;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/// The seccomp program of a worker, in classic BPF. It allows only what a running JVM needs to compute: memory,
/// threads,
/// clocks and the descriptors that are already open. No allowed call takes a path, makes a descriptor or acts on
/// another
/// process.
final class SystemCallFilter {
    static final int INSTRUCTION_BYTES = 8;

    private static final int LOAD = 0x20;
    private static final int AND = 0x54;
    private static final int IF_EQUAL = 0x15;
    private static final int IF_AT_LEAST = 0x35;
    private static final int RETURN = 0x06;

    // Offsets in struct seccomp_data. The kernel ignores the upper half of each argument that the program tests.
    private static final int NUMBER = 0;
    private static final int ARCHITECTURE = 4;
    private static final int FIRST_ARGUMENT = 16;

    private static final int ALLOW = 0x7fff0000;
    private static final int KILL = 0x80000000;
    private static final int EPERM = 0x00050001;
    private static final int ENOSYS = 0x00050026;

    /// The C library falls back from this call and later ones to older calls, but only after ENOSYS.
    private static final int CLONE3 = 435;

    private static final int CLONE_THREAD = 0x00010000;
    private static final int CLONE_NAMESPACES_AND_PIDFD = 0x7e021000;
    private static final int PR_SET_NAME = 15;

    // Each call has its number on x86-64, and in the generic table of aarch64 and riscv64.
    private static final int[] CLONE = {56, 220};
    private static final int[] TGKILL = {234, 131};
    private static final int[] PRCTL = {157, 167};
    private static final int[] SECCOMP = {317, 277};
    private static final int[][] ALLOWED = {
        {202, 98}, // futex
        {0, 63}, // read
        {1, 64}, // write
        {3, 57}, // close
        {5, 80}, // fstat
        {8, 62}, // lseek
        {17, 67}, // pread64
        {20, 66}, // writev
        {9, 222}, // mmap
        {10, 226}, // mprotect
        {11, 215}, // munmap
        {12, 214}, // brk
        {25, 216}, // mremap
        {28, 233}, // madvise
        {324, 283}, // membarrier
        {13, 134}, // rt_sigaction
        {14, 135}, // rt_sigprocmask
        {15, 139}, // rt_sigreturn
        {130, 133}, // rt_sigsuspend
        {219, 128}, // restart_syscall
        {24, 124}, // sched_yield
        {204, 123}, // sched_getaffinity
        {309, 168}, // getcpu
        {273, 99}, // set_robust_list
        {334, 293}, // rseq
        {39, 172}, // getpid
        {186, 178}, // gettid
        {35, 101}, // nanosleep
        {96, 169}, // gettimeofday
        {228, 113}, // clock_gettime
        {229, 114}, // clock_getres
        {230, 115}, // clock_nanosleep
        {98, 165}, // getrusage
        {99, 179}, // sysinfo
        {100, 153}, // times
        {318, 278}, // getrandom
        {60, 93}, // exit
        {231, 94}, // exit_group
    };

    private final ByteBuffer code = ByteBuffer.allocate(1024).order(ByteOrder.LITTLE_ENDIAN);

    /// Named as in the property `os.arch`.
    enum Architecture {
        // time
        AMD64(0xc000003e, 0, 201),
        AARCH64(0xc00000b7, 1),
        // riscv_hwprobe, and riscv_flush_icache for the JIT compiler
        RISCV64(0xc00000f3, 1, 258, 259);

        private final int audit;
        private final int column;

        @SuppressWarnings("ImmutableEnumChecker") // Never written.
        private final int[] ownCalls;

        Architecture(int audit, int column, int... ownCalls) {
            this.audit = audit;
            this.column = column;
            this.ownCalls = ownCalls;
        }

        int seccomp() {
            return SECCOMP[column];
        }

        int prctl() {
            return PRCTL[column];
        }
    }

    private SystemCallFilter() {}

    /// @param pid the only process that may be signalled
    static byte[] program(Architecture architecture, int pid) {
        var filter = new SystemCallFilter();
        // A process can also make 32-bit calls, whose numbers mean other things.
        filter.add(LOAD, ARCHITECTURE);
        filter.add(IF_EQUAL, architecture.audit, 1, 0);
        filter.add(RETURN, KILL);
        filter.add(LOAD, NUMBER);
        for (int[] call : ALLOWED) {
            filter.answer(IF_EQUAL, call[architecture.column], ALLOW);
        }
        for (int call : architecture.ownCalls) {
            filter.answer(IF_EQUAL, call, ALLOW);
        }
        filter.allowIf(CLONE[architecture.column], CLONE_THREAD | CLONE_NAMESPACES_AND_PIDFD, CLONE_THREAD);
        filter.allowIf(TGKILL[architecture.column], -1, pid);
        filter.allowIf(PRCTL[architecture.column], -1, PR_SET_NAME);
        filter.answer(IF_AT_LEAST, CLONE3, ENOSYS);
        filter.add(RETURN, EPERM);
        return Arrays.copyOf(filter.code.array(), filter.code.position());
    }

    /// Allows a call if the masked bits of its first argument have this value.
    private void allowIf(int call, int mask, int value) {
        add(IF_EQUAL, call, 0, 5);
        add(LOAD, FIRST_ARGUMENT);
        add(AND, mask);
        answer(IF_EQUAL, value, ALLOW);
        add(RETURN, EPERM);
    }

    private void answer(int condition, int value, int action) {
        add(condition, value, 0, 1);
        add(RETURN, action);
    }

    private void add(int operation, int value) {
        add(operation, value, 0, 0);
    }

    private void add(int operation, int value, int skipIfTrue, int skipIfFalse) {
        code.putShort((short) operation)
                .put((byte) skipIfTrue)
                .put((byte) skipIfFalse)
                .putInt(value);
    }
}
