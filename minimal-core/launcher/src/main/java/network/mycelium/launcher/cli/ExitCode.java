package network.mycelium.launcher.cli;

/// Exit codes of the node process, after BSD `sysexits.h`; documented in docs/operators.md.
public final class ExitCode {
    public static final int OK = 0;
    /// A command ran and failed.
    public static final int FAILED = 1;
    /// The command line cannot be understood.
    public static final int USAGE = 64;
    /// The core does not match its signed manifest.
    public static final int CORE_TAMPERED = 65;
    /// No node is running where a command asked for one.
    public static final int NO_NODE = 69;
    /// The framework or a bundle of the core failed to start.
    public static final int BOOT_FAILED = 70;
    /// The node home cannot be created or written.
    public static final int HOME_UNUSABLE = 73;
    /// Another node holds the home.
    public static final int HOME_LOCKED = 75;
    /// A command comes with a component that is not loaded; [#LOAD] at its end loads it.
    public static final int NOT_LOADED = 78;

    /// What is said at the end of a command to have its component loaded.
    public static final String LOAD = "--yes";

    private ExitCode() {}
}
