package network.mycelium.shell.provider;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.CommandRecorder;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.Secrets;
import network.mycelium.node.command.TerminalText;
import network.mycelium.shell.Shell;
import network.mycelium.shell.provider.command.CommandFailure;
import network.mycelium.shell.provider.command.CommandGroups;
import network.mycelium.shell.provider.command.Commands;
import network.mycelium.shell.provider.command.Commands.Called;
import network.mycelium.shell.provider.command.KnownCommand;
import network.mycelium.shell.provider.command.OnDemand;
import network.mycelium.shell.provider.command.Words;
import network.mycelium.shell.provider.script.ScriptSession;
import network.mycelium.shell.provider.script.ScriptSession.State;
import network.mycelium.shell.provider.terminal.Lines;
import org.apache.felix.service.command.CommandProcessor;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Function;
import org.apache.felix.service.threadio.ThreadIO;
import org.jline.terminal.Terminal;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// The shell, based on Felix Gogo, with JLine at the terminal. It depends only on Gogo, so it stays available for
/// repairs when other bundles fail.
@Component
public final class GogoShell implements Shell {
    /// The limit of cancelled commands that still run. At the limit, new commands must wait until some end. The node's
    /// own shell is exempt.
    static final int MAX_ABANDONED = 16;

    /// Gogo's name of what it calls in place of a command that is not there.
    private static final String WHAT_IS_MISSING = "default";

    private final BundleContext context;
    private final CommandProcessor processor;
    private final ThreadIO threads;
    private final BootGate boot;
    private final Commands commands;
    private final CommandGroups groups;
    private final OnDemand onDemand;
    private final CommandRecord record = new CommandRecord(() -> this.recorders);
    private final AtomicInteger abandoned = new AtomicInteger();

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile Collection<CommandRecorder> recorders = List.of();

    @Activate
    public GogoShell(
            BundleContext context,
            @Reference CommandProcessor processor,
            @Reference ThreadIO threads,
            @Reference BootGate boot,
            @Reference CommandGroups groups) {
        this.context = context;
        this.processor = processor;
        this.threads = threads;
        this.boot = boot;
        this.commands = Commands.watching(context);
        this.groups = groups;
        this.onDemand = new OnDemand(commands);
    }

    @Deactivate
    void deactivate() {
        commands.stopWatching();
    }

    @Override
    public Session open(InputStream in, OutputStream out, Screen screen, User user) throws IOException {
        return new RemoteSession(this, in, out, screen, user);
    }

    /// Runs an interactive session until the user leaves. The user can type while the node still starts.
    ///
    /// @param begins is told before the first prompt
    void interact(Terminal terminal, User user, Consumer<Console> begins) {
        var first = new State(user.directory(), new HashMap<>());
        try (var scripts = new ConsoleScripts(first)) {
            var console = new Console(context, terminal, this, boot, scripts, user);
            begins.accept(console);
            console.run();
        }
    }

    @Override
    public Call begin(List<String> words, InputStream in, OutputStream out, OutputStream error, User user) {
        return new CommandCall(name(words), out, error, abandoned).start(call -> call(words, in, call, user));
    }

    private static String name(List<String> words) {
        return TerminalText.line(String.join(" ", words.subList(0, Math.min(2, words.size()))));
    }

    /// Options such as `--value-file`, and those that take a `FILE`, name one of this machine, whose content the answer
    /// may show.
    private static void checkFiles(Called called, User user) {
        List<String> words = user.local() ? List.of() : called.arguments();
        for (int i = 0; i < words.size(); i++) {
            String[] parts = words.get(i).split("=", 2);
            String value = parts.length == 2 ? parts[1] : i + 1 < words.size() ? words.get(i + 1) : "";
            if (words.get(i).matches("(?s)--.*|-\\w(=.*)?") && called.command().takesFile(parts[0], value)) {
                throw new IllegalArgumentException(
                        parts[0] + " names a file on this host; it can be used in the node's own shell only.");
            }
        }
    }

    private int call(List<String> typed, InputStream in, CommandCall call, User user) {
        PrintStream error = call.error();
        Called called;
        try {
            boot.await();
            List<String> words = commands.fromKaraf(typed, error);
            called = find(words, error);
            called.command().check(user);
            checkFiles(called, user);
            if (!called.command().isThere()) {
                if (Words.asks(called.arguments(), "--help")) {
                    call.out().println(called.command().help(called.arguments()));
                    return 0;
                }
                load(called, error, call::onCancel, user);
                called = commands.get(OnDemand.withoutYes(words));
                called.command().check(user);
                checkFiles(called, user);
            }
            awaitNeeds(called, user);
            if (!user.local() && abandoned.get() >= MAX_ABANDONED) {
                throw new IllegalStateException(
                        "%d commands that were cancelled still run on this node. Remote commands are refused until some end."
                                .formatted(abandoned.get()));
            }
            record.begin(called.command(), called.arguments(), user);
        } catch (IOException | IllegalArgumentException | IllegalStateException | CommandFailure e) {
            error.println(Words.asks(typed, "--json") ? Json.error(e.getMessage()) : e.getMessage());
            return CommandFailure.exitOf(e);
        } catch (InterruptedException e) {
            return CANCELLED;
        }
        // For the record as it was given: Gogo may change the list.
        List<String> arguments = List.copyOf(called.arguments());
        Optional<CommandFailure> failure = run(called, call.input(in), call.out(), error, call::onCancel, user);
        String cancelled = call.end();
        record.end(
                called.command(),
                arguments,
                user,
                cancelled != null ? "cancelled: " + cancelled : CommandRecord.outcome(failure));
        failure.map(CommandFailure::getMessage)
                .filter(message -> !message.isEmpty())
                .ifPresent(error::println);
        return failure.map(CommandFailure::exit).orElse(0);
    }

    /// Loads the component of a command that is not there, in its user's name, and tells how that goes.
    ///
    /// @param onCancel takes what cancels it
    private void load(Called called, PrintStream told, Consumer<Runnable> onCancel, User user)
            throws IOException, InterruptedException {
        Called load = onDemand.loading(called, user);
        awaitNeeds(load, user);
        record.begin(load.command(), load.arguments(), user);
        Optional<CommandFailure> failure = run(load, InputStream.nullInputStream(), told, told, onCancel, user);
        record.end(load.command(), load.arguments(), user, CommandRecord.outcome(failure));
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    /// Lines in Gogo's language may name such commands, too.
    private Object missing(CommandSession session, List<Object> words, User user) throws Exception {
        List<String> call = words.stream().map(String::valueOf).toList();
        List<String> ours = commands.fromKaraf(call, System.err);
        if (!ours.equals(call)) {
            Called called = commands.get(ours);
            return groups.function(session, called.command().name())
                    .execute(session, new ArrayList<>(called.arguments()));
        }
        // Gogo does not know aliases.
        Called called = commands.find(call.subList(0, 1))
                .filter(found -> found.command().ours() && call.getFirst().contains(":"))
                .or(() -> commands.findLoadable(call))
                .orElseThrow(() -> new IllegalArgumentException("Command not found: " + call.getFirst()));
        called.command().check(user);
        List<Object> arguments = words.subList(1, words.size());
        if (!called.command().isThere()) {
            // The line is cancelled as a whole.
            load(called, System.err, cancel -> {}, user);
            arguments = OnDemand.withoutYes(arguments);
        }
        return groups.function(session, called.command().name()).execute(session, arguments);
    }

    /// One that is not there may come with a bundle that is still to start, or to be loaded.
    private Called find(List<String> words, PrintStream told) throws InterruptedException {
        Optional<Called> there = commands.find(words);
        if (there.isPresent()) {
            return there.get();
        }
        boot.awaitAll();
        String[] name = Commands.name(words);
        boot.awaitNeeds(name[0], name[1]);
        onDemand.await(words, told);
        if (commands.find(words).isEmpty()) {
            boot.requireStarted();
        }
        return commands.get(words);
    }

    /// What is put on record waits until there is one: a member that has not taken its place yet keeps none.
    private void awaitNeeds(Called called, User user) throws InterruptedException {
        if (Words.asks(called.arguments(), "--help")) {
            return;
        }
        String[] name = called.command().name().split(":", 2);
        // Health checks would report what is only still starting.
        if (!CommandGroups.CORE.contains(name[0]) || called.command().name().equals("node:health")) {
            boot.awaitAll();
            // `network leave` must work on a node that cannot join, and Felix's commands need no network.
            if (called.command().ours() && !name[0].equals("network")) {
                boot.awaitReadiness();
            }
        }
        boot.awaitNeeds(name[0], name[1]);
        if (CommandRecord.isRecorded(called.command(), user)) {
            boot.await(record::isReady);
        }
    }

    /// @return how it failed
    private Optional<CommandFailure> run(
            Called called, InputStream in, PrintStream out, PrintStream error, Consumer<Runnable> onCancel, User user) {
        KnownCommand command = called.command();
        try (ScriptSession session = session(in, out, error, new State(user.directory(), Map.of()), user)) {
            onCancel.accept(session::close);
            Function function = groups.function(session.gogo(), command.name());
            List<Object> arguments = new ArrayList<>(called.arguments());
            threads.setStreams(in, out, error);
            try {
                Object result = command.scope().equals("gogo")
                        ? session.run(function, arguments)
                        : function.execute(session.gogo(), arguments);
                ScriptSession.print(session.gogo(), result, out);
            } finally {
                threads.close();
            }
            return session.status() == 0
                    ? Optional.empty()
                    : Optional.of(new CommandFailure(session.status(), "", null));
        } catch (CommandFailure e) {
            return Optional.of(e);
        } catch (Exception e) {
            return failed(Commands.message(e), e);
        } catch (OutOfMemoryError e) {
            return failed(called.command().name() + " ran out of memory: " + e.getMessage(), e);
        } catch (LinkageError | StackOverflowError e) {
            // A fault of the bundle whose command it is.
            return failed(e.toString(), e);
        }
    }

    private static Optional<CommandFailure> failed(String message, Throwable cause) {
        return Optional.of(new CommandFailure(CommandFailure.EXIT, message, cause));
    }

    /// Runs a line in Gogo's language. For a person with full access at this node alone.
    Call beginLine(String line, ConsoleScripts scripts, InputStream in, OutputStream out, User user) {
        return new CommandCall("line", out, out, abandoned).start(call -> line(line, scripts, in, call, user));
    }

    private int line(String line, ConsoleScripts scripts, InputStream in, CommandCall call, User user) {
        // `cat` closes its input, and so does an interrupt; the console still needs it.
        var input = new FilterInputStream(in) {
            @Override
            public void close() {}
        };
        ScriptSession session = scripts.begin(state -> session(input, call.out(), call.error(), state, user));
        Optional<CommandFailure> failure;
        boolean isTypo = false;
        try {
            Object result = session.run(line);
            session.gogo().put("_", result);
            ScriptSession.print(session.gogo(), result, call.out());
            failure = session.status() == 0 ? Optional.empty() : failed("exit status " + session.status(), null);
        } catch (Exception e) {
            session.gogo().put("exception", e);
            isTypo = !Lines.isScript(line) && !line.contains("(") && Commands.isUnknown(e);
            failure = failed(Commands.message(e), e);
            call.error().println(Commands.message(e));
        }
        String cancelled = call.end();
        scripts.end(session, cancelled != null);
        if (!isTypo) {
            record.end(
                    TerminalText.line(Secrets.hide(line)),
                    user,
                    cancelled != null ? "cancelled: " + cancelled : CommandRecord.outcome(failure));
        }
        return failure.isEmpty() ? 0 : 1;
    }

    Commands commands() {
        return commands;
    }

    CommandGroups groups() {
        return groups;
    }

    private ScriptSession session(InputStream in, PrintStream out, PrintStream error, State state, User user) {
        var session = new ScriptSession(processor, in, out, error, state, new ScriptHost(user));
        session.gogo().put(WHAT_IS_MISSING, (Function) (gogo, words) -> missing(gogo, words, user));
        return session;
    }

    /// Checks and records what a script does in its user's name.
    private final class ScriptHost implements ScriptSession.Host {
        private final User user;

        ScriptHost(User user) {
            this.user = user;
        }

        @Override
        public Access access() {
            return user.access();
        }

        @Override
        public Map<String, String> environment() {
            return user.environment();
        }

        @Override
        public boolean isCommand(String scope, String name) {
            List<String> words = List.of(scope + ":" + name);
            return commands.find(words).or(() -> commands.findLoadable(words)).isPresent();
        }

        @Override
        public Object call(String name, List<String> arguments, Callable<Object> work) throws Exception {
            KnownCommand command = commands.get(List.of(name)).command();
            command.check(user);
            awaitNeeds(new Called(command, arguments), user);
            record.begin(command, arguments, user);
            String outcome = "failed";
            try {
                Object result = work.call();
                outcome = CommandRecord.DONE;
                return result;
            } catch (Exception e) {
                outcome = "failed: " + Commands.message(e);
                throw e;
            } finally {
                // An interrupt would close the file of the record.
                boolean interrupted = Thread.interrupted();
                record.end(command, arguments, user, outcome);
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }

        @Override
        public void sourced(Path file, String script) {
            Secrets.hide(script)
                    .lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .forEach(line -> record.end(TerminalText.line(line), user, "read from " + file));
        }
    }
}
