package network.mycelium.shell.provider.script;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;
import network.mycelium.shell.provider.command.Commands;
import org.apache.felix.service.command.Process;
import org.jline.builtins.Options;

/// `grep` with the options of Gogo's. That one misreads `a|b`, ignores `-q`, and holds matches back until a line
/// follows that does not match.
final class Grep {
    private static final String USAGE = """
            grep - print lines that match a regular expression
            Usage: grep [OPTIONS] PATTERN [FILES]
              -? --help                 Show help
              -i --ignore-case          Ignore case
              -n --line-number          Print line numbers
              -q --quiet                Print nothing; the value is true if a line matches
              -v --invert-match         Select lines that do not match
              -w --word-regexp          Match whole words
              -x --line-regexp          Match whole lines
              -c --count                Print only the number of selected lines
              -B --before-context=NUM   Print NUM lines before each selected line
              -A --after-context=NUM    Print NUM lines after each selected line
              -C --context=NUM          Print NUM lines before and after each selected line""";

    private final Options options;
    private final Pattern pattern;
    private final PrintStream out;
    private final int before;
    private final int after;

    private Grep(Options options, PrintStream out) {
        if (options.args().isEmpty()) {
            throw new IllegalArgumentException("missing argument PATTERN. See `grep --help`.");
        }
        String form = options.isSet("line-regexp") ? "^(?:%s)$" : options.isSet("word-regexp") ? "\\b(?:%s)\\b" : "%s";
        this.options = options;
        this.pattern = Pattern.compile(
                form.formatted(options.args().getFirst()),
                options.isSet("ignore-case") ? Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE : 0);
        this.out = out;
        this.before = context("before-context");
        this.after = context("after-context");
    }

    private int context(String option) {
        String given = options.isSet(option) ? option : "context";
        return options.isSet(given) ? options.getNumber(given) : 0;
    }

    /// Sets the exit status: 0 if a line was selected, 1 if none was, 2 after an error.
    ///
    /// @return true for `-q` with a selected line, as a condition of `if`; else null
    static Object run(Path directory, Process process, List<String> arguments) {
        try {
            Options options = Options.compile(USAGE.split("\n")).parse(arguments);
            if (options.isSet("help")) {
                process.out().println(USAGE);
                return null;
            }
            boolean found = new Grep(options, process.out()).search(directory, process.in());
            process.error(found ? 0 : 1);
            return found && options.isSet("quiet") ? true : null;
        } catch (IOException | IllegalArgumentException e) {
            process.err().println("grep: " + Commands.message(e));
            process.error(2);
            return null;
        }
    }

    private boolean search(Path directory, InputStream standardInput) throws IOException {
        List<String> files = options.args().subList(1, options.args().size());
        boolean found = false;
        for (String file : files.isEmpty() ? List.of("-") : files) {
            String label = files.size() > 1 ? file + ":" : "";
            if (file.equals("-")) {
                found |= search(standardInput, label);
            } else {
                try (InputStream in = Files.newInputStream(directory.resolve(file))) {
                    found |= search(in, label);
                }
            }
        }
        return found;
    }

    private boolean search(InputStream in, String label) throws IOException {
        var lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
        Deque<String> held = new ArrayDeque<>();
        long selected = 0;
        long number = 0;
        long printUntil = 0;
        for (String line; !out.checkError() && (line = lines.readLine()) != null; ) {
            number++;
            if (pattern.matcher(line).find() != options.isSet("invert-match")) {
                if (options.isSet("quiet")) {
                    return true;
                }
                selected++;
                printUntil = number + after;
            }
            held.add(label + (options.isSet("line-number") ? number + ":" : "") + line);
            if (number <= printUntil && !options.isSet("count")) {
                held.forEach(out::println);
                held.clear();
            } else if (held.size() > before) {
                held.remove();
            }
        }
        if (options.isSet("count") && !options.isSet("quiet")) {
            out.println(label + selected);
        }
        return selected > 0;
    }
}
