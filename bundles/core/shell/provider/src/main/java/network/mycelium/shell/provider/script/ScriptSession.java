package network.mycelium.shell.provider.script;

import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.Callable;
import network.mycelium.node.command.Access;
import org.apache.felix.service.command.CommandProcessor;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Converter;
import org.apache.felix.service.command.Function;
import org.apache.felix.service.command.Job;

/// A Gogo session that knows the exit status of what it runs, and reports to its [Host].
public final class ScriptSession implements AutoCloseable {
    private static final String SELF = ".mycelium.session";
    private static final String CALL = ".mycelium.call";
    /// Where the commands of scope `felix` look for the working directory.
    private static final String FELIX_DIRECTORY = "_cwd";

    /// The order in which scopes are searched for a command without one.
    public static final List<String> SCOPES = List.of("component", "repo", "node", "shell", "gogo", "felix");

    /// What a script needs of the shell that runs it.
    public interface Host {
        /// The access level of the session's user.
        Access access();

        /// The environment variables of the session's user.
        Map<String, String> environment();

        boolean isCommand(String scope, String name);

        /// Runs one of the node's own commands with the checks and the audit record of a direct call.
        ///
        /// @param command `scope:name`
        Object call(String command, List<String> arguments, Callable<Object> work) throws Exception;

        /// A script file is about to run.
        void sourced(Path file, String script);
    }

    /// What one line of a console leaves to the next.
    public record State(Path directory, Map<String, Object> variables) {}

    private final CommandSession gogo;
    private final Host host;
    /// The exit status of the last job within a job; for the key null, of the last outermost one.
    private final Map<Job, Integer> statuses = Collections.synchronizedMap(new WeakHashMap<>());

    public ScriptSession(
            CommandProcessor processor, InputStream in, PrintStream out, PrintStream error, State state, Host host) {
        this.gogo = processor.createSession(in, out, error);
        this.host = host;
        gogo.put("SCOPE", String.join(":", SCOPES) + ":*");
        state.variables().forEach(gogo::put);
        gogo.put(SELF, this);
        changeDirectory(gogo, state.directory());
        gogo.setJobListener((job, before, now) -> {
            if (before == Job.Status.Foreground && now == Job.Status.Done && job.result() != null) {
                statuses.put(job.parent(), job.result().error());
            }
        });
    }

    /// @throws IllegalStateException if another bundle has made the session
    static ScriptSession of(CommandSession session) {
        if (session.get(SELF) instanceof ScriptSession self) {
            return self;
        }
        throw new IllegalStateException("This command is available only in the node's own shell.");
    }

    /// Runs one of the node's own commands, through the host if a script calls it.
    public static Object call(CommandSession session, String command, List<Object> arguments, Callable<Object> work)
            throws Exception {
        return Job.Utils.current() != null && session.get(SELF) instanceof ScriptSession self
                ? self.host.call(
                        command, arguments.stream().map(String::valueOf).toList(), work)
                : work.call();
    }

    /// The access level of a session's user. A session that another bundle made is as trusted as that bundle.
    public static Access access(CommandSession session) {
        return session.get(SELF) instanceof ScriptSession self ? self.host.access() : Access.FULL;
    }

    /// The environment variables of a session's user.
    public static Map<String, String> environment(CommandSession session) {
        return session.get(SELF) instanceof ScriptSession self ? self.host.environment() : Map.of();
    }

    static void changeDirectory(CommandSession session, Path directory) {
        session.currentDir(directory);
        session.put(FELIX_DIRECTORY, directory.toFile());
    }

    public CommandSession gogo() {
        return gogo;
    }

    Host host() {
        return host;
    }

    /// @return the value of its last statement, or null
    public Object run(String script) throws Exception {
        return gogo.execute(ScriptText.prepare(script, host::isCommand));
    }

    /// Runs a command as a job, which Gogo's own commands require. Gogo does not see the arguments, so it expands
    /// nothing in them.
    public Object run(Function command, List<Object> arguments) throws Exception {
        gogo.put(CALL, (Function) (session, none) -> command.execute(session, arguments));
        return gogo.execute(CALL);
    }

    /// The exit status of the last statement that the calling thread has run.
    public int status() {
        return statuses.getOrDefault(Job.Utils.current(), 0);
    }

    /// Prints the value of a command, if it has one.
    public static void print(CommandSession session, Object value, PrintStream out) {
        String text =
                value == null ? "" : session.format(value, Converter.INSPECT).toString();
        if (!text.isEmpty()) {
            out.print(text.endsWith("\n") ? text : text + "\n");
        }
    }

    public State state() {
        Map<String, Object> variables = new HashMap<>();
        for (Object name : (Set<?>) gogo.get(".variables")) {
            variables.put(name.toString(), gogo.get(name.toString()));
        }
        variables.remove(SELF);
        return new State(gogo.currentDir(), variables);
    }

    public boolean hasJobs() {
        return !gogo.jobs().isEmpty();
    }

    /// Interrupts what still runs.
    @Override
    public void close() {
        gogo.close();
    }
}
