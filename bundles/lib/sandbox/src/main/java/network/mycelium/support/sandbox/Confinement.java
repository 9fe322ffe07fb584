package network.mycelium.support.sandbox;

import java.io.DataOutputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import network.mycelium.support.sandbox.SystemCallFilter.Architecture;

/// The child's side of a [SandboxedJvm]. The child opens what it needs, calls [#enter], and only then reads a program.
///
/// Afterwards no thread can open a file. The JVM still loads classes from the JDK and from a class path of one jar, but
/// no native library, and none of the JDK's configuration files.
public final class Confinement {
    /// The user and group `nobody`.
    private static final int NOBODY = 65534;

    private static final int PR_SET_NO_NEW_PRIVS = 38;
    private static final int SECCOMP_SET_MODE_FILTER = 1;
    private static final int SECCOMP_FILTER_FLAG_TSYNC = 1;
    private static final int GLIBC_LC_ALL_MASK = 0x1fbf;

    /// Null if this system has no sandbox.
    private final Architecture architecture = architecture();

    private final FutureTask<Libc> linking = new FutureTask<>(Libc::new);

    private Confinement() {}

    /// Links the native calls in the background, while the caller opens its files.
    public static Confinement prepare() {
        var confinement = new Confinement();
        if (confinement.architecture != null) {
            Thread.ofPlatform().name("linker").daemon().start(confinement.linking);
        }
        return confinement;
    }

    private static Architecture architecture() {
        for (Architecture known : Architecture.values()) {
            if (System.getProperty("os.name").equals("Linux")
                    && known.name().equalsIgnoreCase(System.getProperty("os.arch"))) {
                return known;
            }
        }
        return null;
    }

    /// Standard input, without buffer. `System.in` asks how much is available, which some C libraries do with a call
    /// that takes a path.
    public static InputStream standardInput() {
        return new FileInputStream(FileDescriptor.in) {
            @Override
            public int available() {
                return 0;
            }
        };
    }

    /// Has the C library load a locale, if the host has it, so that native code can use it later.
    public void keepLocale(String name) throws IOException {
        if (architecture != null) {
            long text = Libc.copy((name + "\0").getBytes(StandardCharsets.UTF_8));
            libc().call("newlocale", GLIBC_LC_ALL_MASK, text, 0);
        }
    }

    /// Confines all threads for good, as far as the host allows, and tells the node what it could not apply.
    ///
    /// @param node standard output, to which nothing has been written
    public void enter(DataOutputStream node) throws IOException {
        String user;
        String filter;
        if (architecture == null) {
            user = "it requires Linux on amd64, aarch64 or riscv64";
            filter = user;
        } else {
            user = changeUser();
            filter = filterSystemCalls();
        }
        node.writeUTF(user);
        node.writeUTF(filter);
        node.flush();
    }

    /// The C library applies each change to all threads.
    ///
    /// @return why it failed, or nothing
    private String changeUser() {
        try {
            Libc libc = libc();
            if ((int) libc.call("geteuid") != 0) {
                return "the node does not run as root";
            }
            libc.require("setgroups", "setgroups", 0, 0);
            libc.require("setresgid", "setresgid", NOBODY, NOBODY, NOBODY);
            libc.require("setresuid", "setresuid", NOBODY, NOBODY, NOBODY);
            return "";
        } catch (IOException e) {
            return e.getMessage();
        }
    }

    /// @return why it failed, or nothing
    private String filterSystemCalls() {
        try {
            Libc libc = libc();
            byte[] program = SystemCallFilter.program(architecture, (int) libc.call("getpid"));
            // struct sock_fprog
            ByteBuffer header = ByteBuffer.allocate(16).order(ByteOrder.LITTLE_ENDIAN);
            header.putLong(program.length / SystemCallFilter.INSTRUCTION_BYTES).putLong(Libc.copy(program));
            libc.require("no_new_privs", "syscall", architecture.prctl(), PR_SET_NO_NEW_PRIVS, 1);
            libc.require(
                    "seccomp",
                    "syscall",
                    architecture.seccomp(),
                    SECCOMP_SET_MODE_FILTER,
                    SECCOMP_FILTER_FLAG_TSYNC,
                    Libc.copy(header.array()));
            return "";
        } catch (IOException e) {
            return e.getMessage();
        }
    }

    private Libc libc() throws IOException {
        try {
            return linking.get();
        } catch (ExecutionException e) {
            throw new IOException("this Java runtime cannot call the C library: " + e.getCause(), e);
        } catch (InterruptedException e) {
            throw new IllegalStateException("Interrupted before the sandbox was entered", e);
        }
    }
}
