package network.mycelium.shell.provider.script;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.text.TextFile;
import network.mycelium.shell.provider.command.KnownCommand;
import org.apache.felix.gogo.jline.Builtin;
import org.apache.felix.gogo.jline.Procedural;
import org.apache.felix.gogo.runtime.Reflective;
import org.apache.felix.service.command.CommandProcessor;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Function;
import org.apache.felix.service.command.Process;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/// Registers the commands of scope `gogo`, most of them gogo.jline's own. They declare no access level, so they require
/// full access and the node's own shell (see [KnownCommand]).
@Component(immediate = true)
public final class GogoCommands {
    private static final String SUMMARIES = """
            break     Leave a loop
            cat       Print files or the standard input
            cd        Change the working directory
            continue  Skip to the next iteration of a loop
            date      Print the date and time
            each      Run a closure for each element of a list
            echo      Print the arguments
            eval      Run the arguments as a script
            format    Print an object
            getopt    Parse options in a script
            gosh      Run a script file, or with -c the arguments
            grep      Print lines that match a regular expression
            head      Print the first lines
            if        Run a closure if a condition is true
            ls        List files
            new       Create a Java object
            not       Negate a condition
            print     Run a closure and print its value
            pwd       Print the working directory
            set       List variables; -x traces commands
            sh        Run a script file, or with -c the arguments
            sleep     Wait for a number of seconds
            sort      Sort lines
            source    Run a script file with arguments
            tac       Capture the standard input as a text or list
            tail      Print the last lines
            throw     Throw an exception
            try       Run a closure and catch its exception
            type      Show which command a name refers to
            until     Repeat a closure until a condition is true
            wc        Count lines, words and bytes
            while     Repeat a closure while a condition is true
            """;

    /// Of the commands that do not answer `--help` themselves.
    private static final Map<String, String> USAGES = Map.of(
            "eval", "SCRIPT...",
            "format", "[OBJECT]",
            "getopt", "USAGE-LINES ARGUMENT...",
            "gosh", "FILE [ARGUMENT...] | -c SCRIPT...",
            "new", "CLASS [ARGUMENT...]",
            "print", "{ COMMAND }",
            "sh", "FILE [ARGUMENT...] | -c SCRIPT...",
            "source", "FILE [ARGUMENT...]");

    @Activate
    public GogoCommands(BundleContext context) {
        for (String line : SUMMARIES.split("\n")) {
            int gap = line.indexOf(' ');
            String name = line.substring(0, gap);
            Map<String, Object> properties = Map.of(
                    CommandProcessor.COMMAND_SCOPE,
                    "gogo",
                    CommandProcessor.COMMAND_FUNCTION,
                    name,
                    KnownCommand.SUMMARY,
                    line.substring(gap).strip());
            // As a Function it gets its arguments as they were typed; Gogo would turn `007` into 7 for a method.
            Function function = (session, arguments) -> run(name, session, arguments);
            context.registerService(Function.class, function, new Hashtable<>(properties));
        }
    }

    private static Object run(String name, CommandSession session, List<Object> arguments) throws Exception {
        if (arguments.equals(List.of("--help")) && USAGES.containsKey(name)) {
            return usage(name);
        }
        return switch (name) {
            case "each", "if", "not", "throw", "try", "until", "while", "break", "continue" ->
                Reflective.invoke(session, new Procedural(), name, arguments);
            case "getopt", "new", "set", "tac" -> Reflective.invoke(session, new Builtin(), name, arguments);
            case "format" -> print(session, arguments.isEmpty() ? session.get("_") : arguments.getFirst());
            case "type" -> type(session, texts(arguments));
            case "grep" -> Grep.run(session.currentDir(), Process.Utils.current(), texts(arguments));
            case "print" ->
                withStatus(session, print(session, closure(arguments).execute(session, null)));
            case "eval" -> eval(session, arguments);
            case "source" -> source(session, arguments);
            case "gosh", "sh" ->
                arguments.indexOf("-c") == 0
                        ? eval(session, arguments.subList(1, arguments.size()))
                        : source(session, arguments);
            default -> new TextCommands().call(name, session, texts(arguments));
        };
    }

    private static String usage(String name) {
        return "Usage: " + name + " " + USAGES.get(name);
    }

    private static List<String> texts(List<Object> arguments) {
        return arguments.stream().map(String::valueOf).toList();
    }

    private static Function closure(List<Object> arguments) {
        if (arguments.size() == 1 && arguments.getFirst() instanceof Function closure) {
            return closure;
        }
        throw new UsageException(usage("print"));
    }

    private static Object print(CommandSession session, Object value) {
        ScriptSession.print(session, value, Process.Utils.current().out());
        return null;
    }

    /// Gogo forgets the exit status of statements that a command has run.
    private static Object withStatus(CommandSession session, Object value) {
        Process.Utils.current().error(ScriptSession.of(session).status());
        return value;
    }

    private static Object eval(CommandSession session, List<Object> arguments) throws Exception {
        return withStatus(session, ScriptSession.of(session).run(String.join(" ", texts(arguments))));
    }

    /// Gogo's own `source` would hide the file's content from the audit record.
    private static Object source(CommandSession session, List<Object> arguments) throws Exception {
        if (arguments.isEmpty()) {
            throw new UsageException(usage("source"));
        }
        Path file = session.currentDir().resolve(String.valueOf(arguments.getFirst()));
        String script = TextFile.read(file);
        ScriptSession scripts = ScriptSession.of(session);
        scripts.host().sourced(file, script);
        Object outerName = session.put("0", file.toString());
        Object outerArguments = session.put("args", new ArrayList<>(arguments.subList(1, arguments.size())));
        try {
            return withStatus(session, scripts.run(script));
        } finally {
            session.put("0", outerName);
            session.put("args", outerArguments);
        }
    }

    /// Gogo's `type` describes methods and closures, and overlooks commands that are functions.
    private static Object type(CommandSession session, List<String> arguments) throws Exception {
        var builtin = new Builtin();
        if (arguments.size() == 1 && arguments.getFirst().matches("\\w[\\w:-]*(?<!:)")) {
            String name = arguments.getFirst();
            Object command = session.get(name.contains(":") ? name : "*:" + name);
            if (command != null && !builtin.type(session, new String[] {"-q", name})) {
                String names = ((Set<?>) session.get(".commands"))
                        .stream()
                                .map(String::valueOf)
                                .filter(full -> command.equals(session.get(full)))
                                .collect(Collectors.joining(", "));
                return print(session, name + " is the command " + names);
            }
        }
        boolean found = builtin.type(session, arguments.toArray(String[]::new));
        Process.Utils.current().error(found ? 0 : 1);
        return arguments.contains("-q") ? found : null;
    }
}
