package network.mycelium.launcher.log;

import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import java.util.logging.ConsoleHandler;
import java.util.logging.FileHandler;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import network.mycelium.launcher.home.NodeHome;

/// The log of the node: `System.Logger` of all code ends in `log/node.0.log`, bounded to three files of 4 MiB. Errors
/// also reach the terminal, or all of it does: see [LogSettings].
public final class NodeLog {
    private static final int FILE_BYTES = 4 << 20;
    private static final int FILES = 3;
    /// JUL holds loggers weakly; this keeps the configured one alive.
    private static final Logger ROOT = Logger.getLogger("");

    /// What holds; null before the log is open.
    private static LogSettings settings;

    private static volatile UnaryOperator<String> components = logger -> "";

    private NodeLog() {}

    /// The log of the launcher's own classes.
    public static System.Logger launcher() {
        return System.getLogger("network.mycelium.launcher");
    }

    /// @param known tells which component a logger is of
    static void components(UnaryOperator<String> known) {
        components = known;
    }

    /// At the start of each core, for the settings may be others. Where the file cannot be written, all goes to the
    /// terminal: that is no reason not to run.
    ///
    /// @param shell whether the terminal has the shell: then errors alone go there
    public static void open(NodeHome home, boolean shell) {
        LogSettings wanted = read(home, shell);
        // The first comparison of records is slow, for it has classes made; a boot needs none here.
        if (settings != null && wanted.equals(settings)) {
            return;
        }
        settings = wanted;
        for (Handler handler : ROOT.getHandlers()) {
            if (!(handler instanceof NodeLogManager.Forwarder)) {
                ROOT.removeHandler(handler);
                handler.close();
            }
        }
        ROOT.setLevel(java.util.logging.Level.parse(System.getProperty("mycelium.log.level", "INFO")));
        Handler terminal = wanted.isWholeOutput() ? new Output() : new ConsoleHandler();
        terminal.setFormatter(format(wanted.isJsonOutput()));
        terminal.setLevel(wanted.isWholeOutput() ? java.util.logging.Level.ALL : java.util.logging.Level.SEVERE);
        terminal.setFilter(_ -> !NodeLogManager.isEcho());
        ROOT.addHandler(terminal);
        try {
            ROOT.addHandler(file(home, wanted.isJsonFile()));
        } catch (IOException e) {
            terminal.setLevel(java.util.logging.Level.ALL);
            launcher()
                    .log(
                            Level.ERROR,
                            "the log in {0} cannot be written, so it goes to the terminal: {1}. Make the files there this user''s, and start again",
                            home.path("log"),
                            NodeHome.describe(e));
        }
    }

    /// Whether the standard output has the whole log, and nothing else.
    public static boolean hasOutput() {
        return settings != null && settings.isWholeOutput();
    }

    private static LogSettings read(NodeHome home, boolean shell) {
        try {
            LogSettings read = LogSettings.read(home.path(LogSettings.FILE));
            return shell ? new LogSettings(read.format(), "errors") : read;
        } catch (IOException e) {
            // `node health` tells of a file of settings that cannot be read.
            return new LogSettings("text", "errors");
        }
    }

    private static LogFormat format(boolean json) {
        return new LogFormat(json, logger -> components.apply(logger));
    }

    /// Each file is of one form, for the programs that read it.
    private static Handler file(NodeHome home, boolean json) throws IOException {
        boolean goesOn = isJson(home.path("log/node.0.log")) == json;
        var file = new FileHandler(
                home.path("log").toString().replace("%", "%%") + "/node.%g.log", FILE_BYTES, FILES, goesOn);
        file.setFormatter(format(json));
        file.setLevel(java.util.logging.Level.ALL);
        file.setFilter(_ -> !NodeLogManager.isEcho());
        file.setEncoding("UTF-8");
        return file;
    }

    private static boolean isJson(Path log) throws IOException {
        if (!Files.exists(log)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(log)) {
            return in.read() == '{';
        }
    }

    /// Each entry at once.
    private static final class Output extends StreamHandler {
        Output() {
            super(System.out, format(false));
        }

        @Override
        public synchronized void publish(LogRecord record) {
            super.publish(record);
            flush();
        }

        /// The process keeps its standard output open.
        @Override
        public synchronized void close() {
            flush();
        }
    }
}
