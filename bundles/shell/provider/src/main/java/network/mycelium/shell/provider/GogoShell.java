package network.mycelium.shell.provider;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import network.mycelium.node.command.CommandRecorder;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.Secrets;
import network.mycelium.node.command.TerminalText;
import network.mycelium.shell.Shell;
import network.mycelium.shell.provider.command.CommandFailure;
import network.mycelium.shell.provider.command.CommandGroups;
import network.mycelium.shell.provider.command.Commands;
import network.mycelium.shell.provider.command.Commands.Called;
import network.mycelium.shell.provider.command.OnDemand;
import network.mycelium.shell.provider.command.Words;
import network.mycelium.shell.provider.terminal.Lines;
import network.mycelium.shell.provider.terminal.TerminalStream;
import org.apache.felix.service.command.CommandProcessor;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Converter;
import org.apache.felix.service.command.Function;
import org.apache.felix.service.command.Job;
import org.apache.felix.service.threadio.ThreadIO;
import org.jline.terminal.Terminal;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// The shell by Felix Gogo, with JLine at the terminal. It needs nothing of the node but Gogo, so that whatever is
/// broken there is a shell to mend it.
@Component
public final class GogoShell implements Shell {
    /// Commands that were cancelled and go on, at most; then others must wait until some end. The node's own shell
    /// need not.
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
        this.commands = new Commands(context);
        this.groups = groups;
        this.onDemand = new OnDemand(commands);
    }

    @Override
    public Session open(InputStream in, OutputStream out, Screen screen, User user) throws IOException {
        return new RemoteSession(this, in, out, screen, user);
    }

    /// Somebody at a terminal, until he leaves.
    ///
    /// @param begins is told before the first prompt
    void interact(Terminal terminal, User user, Consumer<Console> begins) throws InterruptedException {
        boot.await();
        var shown = new TerminalStream(terminal.output());
        try (CommandSession session = session(terminal.input(), print(shown), print(shown), user)) {
            session.put(WHAT_IS_MISSING, (Function) (in, words) -> missing(in, words, user));
            var console = new Console(context, terminal, this, session, user);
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
        called.arguments().stream()
                .filter(word -> !user.local() && word.startsWith("--"))
                .filter(word ->
                        word.endsWith("-file") || called.command().usage().contains(word + " FILE"))
                .findFirst()
                .ifPresent(option -> {
                    throw new IllegalArgumentException(
                            option + " names a file of this machine; it is given in the node's own shell only.");
                });
    }

    private int call(List<String> words, InputStream in, CommandCall call, User user) {
        PrintStream error = call.error();
        Called called;
        try {
            boot.await();
            called = find(words, error);
            called.command().check(user);
            checkFiles(called, user);
            if (!called.command().isThere()) {
                if (Words.asks(called.arguments(), "--help")) {
                    call.out().println(called.command().help());
                    return 0;
                }
                load(called, error, call::onCancel, user);
                called = commands.get(OnDemand.withoutYes(words));
                called.command().check(user);
            }
            awaitNeeds(called, user);
            if (!user.local() && abandoned.get() >= MAX_ABANDONED) {
                throw new IllegalStateException(
                        "%d commands that were cancelled still run on this node; it takes no more from elsewhere until some end."
                                .formatted(abandoned.get()));
            }
            record.begin(called.command(), called.arguments(), user);
        } catch (IOException | IllegalArgumentException | IllegalStateException | CommandFailure e) {
            error.println(Words.asks(words, "--json") ? Json.error(e.getMessage()) : e.getMessage());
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
        Called called = commands.findLoadable(call)
                .orElseThrow(() -> new IllegalArgumentException("Command not found: " + call.getFirst()));
        called.command().check(user);
        // The line is cancelled as a whole.
        load(called, System.err, cancel -> {}, user);
        return ((Function) session.get(called.command().name()))
                .execute(session, OnDemand.withoutYes(words.subList(1, words.size())));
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
        return commands.get(words);
    }

    /// What is put on record waits until there is one: a member that has not taken its place yet keeps none.
    private void awaitNeeds(Called called, User user) throws InterruptedException {
        if (Words.asks(called.arguments(), "--help")) {
            return;
        }
        String[] name = called.command().name().split(":", 2);
        if (!CommandGroups.CORE.contains(name[0])) {
            boot.awaitAll();
        }
        boot.awaitNeeds(name[0], name[1]);
        if (CommandRecord.isRecorded(called.command(), user)) {
            boot.await(record::isReady);
        }
    }

    /// @return how it failed
    private Optional<CommandFailure> run(
            Called called, InputStream in, PrintStream out, PrintStream error, Consumer<Runnable> onCancel, User user) {
        try (CommandSession session = session(in, out, error, user)) {
            onCancel.accept(session::close);
            if (!(session.get(called.command().name()) instanceof Function function)) {
                return failed("The command " + called.command().name() + " has just gone.", null);
            }
            threads.setStreams(in, out, error);
            try {
                Object result = function.execute(session, new ArrayList<>(called.arguments()));
                if (result != null) {
                    out.println(session.format(result, Converter.INSPECT));
                }
            } finally {
                threads.close();
            }
            return Optional.empty();
        } catch (CommandFailure e) {
            return Optional.of(e);
        } catch (Exception e) {
            return failed(Commands.message(e), e);
        } catch (OutOfMemoryError e) {
            return failed(called.command().name() + " takes more memory than this node has left: " + e.getMessage(), e);
        } catch (LinkageError | StackOverflowError e) {
            // A fault of the bundle whose command it is.
            return failed(e.toString(), e);
        }
    }

    private static Optional<CommandFailure> failed(String message, Throwable cause) {
        return Optional.of(new CommandFailure(CommandFailure.EXIT, message, cause));
    }

    /// Runs a line in Gogo's language. For a person with full access at this node alone.
    Call beginLine(String line, CommandSession session, Terminal terminal, User user) {
        return new CommandCall("line", terminal.output(), terminal.output(), abandoned)
                .start(call -> line(line, session, call, user));
    }

    private int line(String line, CommandSession session, CommandCall call, User user) {
        String text = TerminalText.line(Secrets.hide(line));
        call.onCancel(() -> session.jobs().forEach(Job::interrupt));
        String outcome = CommandRecord.DONE;
        try {
            Object result = session.execute(line);
            if (result != null) {
                call.out().println(session.format(result, Converter.INSPECT));
            }
        } catch (Exception e) {
            if (!Lines.isScript(line) && Commands.isUnknown(e)) {
                call.error().println(Commands.message(e));
                return 1;
            }
            outcome = "failed: " + Commands.message(e);
            call.error().println(Commands.message(e));
        }
        String cancelled = call.end();
        record.end(text, user, cancelled != null ? "cancelled: " + cancelled : outcome);
        return outcome.equals(CommandRecord.DONE) ? 0 : 1;
    }

    Commands commands() {
        return commands;
    }

    CommandGroups groups() {
        return groups;
    }

    private static PrintStream print(OutputStream out) {
        return new PrintStream(out, true, StandardCharsets.UTF_8);
    }

    private CommandSession session(InputStream in, PrintStream out, PrintStream error, User user) {
        CommandSession session = processor.createSession(in, out, error);
        session.put("SCOPE", "component:repo:node:shell:*");
        session.currentDir(user.directory());
        return session;
    }
}
