package network.mycelium.node.command;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.node.command.ValueType.Value;
import network.mycelium.node.text.TextFile;

/// The arguments and options of one call. Options begin with `--` and take their value as `--name value` or
/// `--name=value`; a declared short alias does so as `-n value` or `-n=value`. Everything after a `--` alone
/// is an argument.
///
/// A handler reads what [CommandBuilder] declared by name: `text("NAME")`, `number("--limit")`. These methods return
/// the last value given or else the default, and throw a [UsageException] that names the parameter if there is neither.
public final class Arguments {
    private static final String STANDARD_INPUT = "the standard input";
    private static final String MISSING = "Missing argument.";
    /// A scheme has two letters at least: one letter is a drive.
    private static final Pattern URL = Pattern.compile("[a-z][a-z0-9+.-]+:");

    private final List<String> words = new ArrayList<>();
    private final List<Map.Entry<String, String>> options = new ArrayList<>();
    private final InputStream input;
    private final Path directory;
    private Access access = Access.FULL;
    private Map<String, String> environment = Map.of();
    private int literalFrom = Integer.MAX_VALUE;
    /// Null for a command without a declaration.
    private Binding binding;

    private Arguments(InputStream input, Path directory) {
        this.input = input;
        this.directory = directory.toAbsolutePath();
    }

    /// @param flags options without a value
    /// @param valued options that take the next word
    /// @param input what the command may read
    /// @throws UsageException if they are not what the command takes
    public static Arguments parse(
            Object[] given, int least, int most, Set<String> flags, Set<String> valued, InputStream input) {
        return parse(given, least, most, flags, valued, input, Path.of(""));
    }

    /// The same for a caller whose working directory is not the node's.
    ///
    /// @param directory against which [#path(String)] resolves relative paths
    public static Arguments parse(
            Object[] given,
            int least,
            int most,
            Set<String> flags,
            Set<String> valued,
            InputStream input,
            Path directory) {
        var arguments = new Arguments(input, directory);
        for (int i = 0; i < given.length; i++) {
            String word = String.valueOf(given[i]);
            int equals = word.indexOf('=');
            String name = equals < 0 ? word : word.substring(0, equals);
            if (arguments.words.size() >= arguments.literalFrom || !(word.startsWith("--") || valued.contains(name))) {
                arguments.words.add(word);
            } else if (word.equals("--")) {
                arguments.literalFrom = arguments.words.size();
            } else if (flags.contains(word)) {
                arguments.options.add(Map.entry(word, ""));
            } else if (!valued.contains(name)) {
                throw unknown(name, flags, valued);
            } else if (equals >= 0) {
                arguments.options.add(Map.entry(name, word.substring(equals + 1)));
            } else if (++i < given.length) {
                arguments.options.add(Map.entry(name, String.valueOf(given[i])));
            } else {
                throw new UsageException("Option " + name + " requires a value.");
            }
        }
        if (arguments.words.size() < least || arguments.words.size() > most) {
            throw new UsageException(arguments.words.size() < least ? MISSING : "Too many arguments.");
        }
        return arguments;
    }

    /// Parses the command line of a command, with `--json` and `--yes`, and checks each value against its declaration.
    ///
    /// @param given what follows the command's name
    /// @param directory the caller's working directory
    /// @throws UsageException if the command does not accept it
    public static Arguments parse(Command command, List<?> given, InputStream input, Path directory) {
        Set<String> flags = new HashSet<>(command.flags());
        flags.addAll(Binding.UNIVERSAL);
        if (!command.declaration().isDeclared()) {
            return parse(given.toArray(), command.least(), command.most(), flags, command.valued(), input, directory);
        }
        Set<String> valued = new HashSet<>(command.valued());
        for (Parameter option : command.declaration().options()) {
            if (!option.isFlag()) {
                valued.addAll(option.names());
            }
        }
        Arguments arguments = parse(given.toArray(), 0, Integer.MAX_VALUE, flags, valued, input, directory);
        arguments.bind(command);
        return arguments;
    }

    private static UsageException unknown(String name, Set<String> flags, Set<String> valued) {
        if (flags.contains(name)) {
            return new UsageException("Option " + name + " takes no value.");
        }
        List<String> known = Stream.concat(flags.stream(), valued.stream()).toList();
        return new UsageException("Unknown option " + name + "." + Suggestions.didYouMean(name, known));
    }

    Binding bind(Command command) {
        if (!command.declaration().isDeclared()) {
            throw new IllegalStateException(
                    "The command %s has no handler. Its group must override run.".formatted(command.name()));
        }
        if (binding == null) {
            binding = new Binding(command, this, words, literalFrom, options);
        }
        return binding;
    }

    private Binding declared() {
        if (binding == null) {
            throw new IllegalStateException("Only a command that Command.named declared has typed arguments.");
        }
        return binding;
    }

    private boolean declares(String name) {
        return binding != null && binding.declares(name);
    }

    /// The text of an argument or option. A keyword has its declared spelling, and a path is absolute.
    public String text(String name) {
        return declared().value(name).text();
    }

    /// Whether an argument or option is this keyword, as given or by default. False if it has no value.
    public boolean is(String name, String keyword) {
        return option(name, declared().parameter(name).type().defaultValue().orElse(""))
                .equals(keyword);
    }

    /// The value of an enum keyword, or of a type that [ValueType#parsedBy] created.
    public <T> T get(String name, Class<T> type) {
        return type.cast(declared().value(name).parsed());
    }

    /// An integer, or a size or duration in the unit of its bare number.
    ///
    /// @throws UsageException if it is not a whole number of that unit, or too large for an `int`
    public int number(String name) {
        long number = longNumber(name);
        if (number != (int) number) {
            throw new UsageException("Invalid %s \"%s\": the value is too large.".formatted(name, text(name)));
        }
        return (int) number;
    }

    /// As [#number(String)], for the range of a `long`.
    public long longNumber(String name) {
        return declared().parameter(name).type().inBareUnit(name, declared().value(name));
    }

    public double decimal(String name) {
        return get(name, Double.class);
    }

    /// A size in bytes.
    public long size(String name) {
        return get(name, Long.class);
    }

    public Duration duration(String name) {
        return get(name, Duration.class);
    }

    /// A host and port. The host is not resolved.
    public InetSocketAddress address(String name) {
        return get(name, InetSocketAddress.class);
    }

    /// The absolute path that an argument or option names.
    public Path file(String name) {
        return path(text(name));
    }

    /// Sets the caller's access level. The shell does so before it runs the command.
    ///
    /// @return these arguments
    public Arguments givenWith(Access level) {
        access = level;
        return this;
    }

    /// The caller's access level, for a command whose rights depend on its arguments. Full unless it was set.
    public Access access() {
        return access;
    }

    /// Sets the caller's environment variables. The shell does so before it runs the command.
    ///
    /// @return these arguments
    public Arguments givenIn(Map<String, String> variables) {
        environment = Map.copyOf(variables);
        return this;
    }

    /// The caller's environment variables, never the node's. The command line sends them with `deploy` and `undeploy`;
    /// for other callers the map is empty.
    public Map<String, String> environment() {
        return environment;
    }

    /// Whether the caller gave an option or a declared argument. A default does not count.
    public boolean has(String option) {
        return !all(option).isEmpty();
    }

    /// The last value that the caller gave for an option or a declared argument.
    public String option(String name, String otherwise) {
        return has(name) ? all(name).getLast() : otherwise;
    }

    /// All values that the caller gave for an option or a declared argument, in their order.
    public List<String> all(String name) {
        if (declares(name)) {
            return binding.given(name).stream().map(Value::text).toList();
        }
        return options.stream()
                .filter(option -> option.getKey().equals(name))
                .map(Map.Entry::getValue)
                .toList();
    }

    /// What was given with commas between, such as `--roles a,b`.
    ///
    /// @param otherwise likewise, if the option was not given
    public List<String> list(String option, String otherwise) {
        return Stream.of(option(option, otherwise).split(","))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .toList();
    }

    /// The pairs of an option, in their order: one for each use of a repeated [ValueType#KEY_VALUE], or else those of
    /// the last `KEY=VALUE,KEY=VALUE`.
    ///
    /// @throws UsageException if one is not written so
    public Map<String, String> pairs(String option) {
        Map<String, String> pairs = new LinkedHashMap<>();
        boolean whole = declares(option) && binding.parameter(option).type().isPair();
        for (String pair : whole ? all(option) : list(option, "")) {
            String[] parts = pair.split("=", 2);
            if (parts.length < 2) {
                throw new UsageException("Invalid %s \"%s\": expected KEY=VALUE.".formatted(option, pair));
            }
            pairs.put(parts[0], parts[1]);
        }
        return pairs;
    }

    /// An integer that the caller gave, as [#number(String)] reads it.
    ///
    /// @throws UsageException if it is not an integer
    public int number(String name, int otherwise) {
        if (has(name) && declares(name) && binding.parameter(name).type().isWhole()) {
            return number(name);
        }
        try {
            return has(name) ? Integer.parseInt(option(name, "")) : otherwise;
        } catch (NumberFormatException e) {
            throw new UsageException("Invalid %s \"%s\": expected an integer.".formatted(name, option(name, "")), e);
        }
    }

    public String word(int i, String otherwise) {
        return i < words.size() ? words.get(i) : otherwise;
    }

    /// @throws UsageException if there are not so many
    public String word(int i) {
        if (i >= words.size()) {
            throw new UsageException(MISSING);
        }
        return words.get(i);
    }

    /// A word that is written in a certain way.
    ///
    /// @param parser throws an `IllegalArgumentException` which says how, if it is not
    /// @throws UsageException with what it said
    public <T> T word(int i, Function<String, T> parser) {
        try {
            return parser.apply(word(i));
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage(), e);
        }
    }

    public List<String> words() {
        return words;
    }

    /// Resolves a path against the caller's working directory. Commands use this in place of `Path.of`, which would
    /// resolve it against the node's.
    ///
    /// @return an absolute path
    public Path path(String name) {
        return directory.resolve(name);
    }

    /// The argument at a position, as [#path(String)] resolves it.
    ///
    /// @throws UsageException if there are not so many
    public Path path(int i) {
        return path(word(i));
    }

    /// For an argument that is a URL or a path: returns a URL (`https://...`, `file:...`, `mvn:...`) unchanged, and a
    /// path as [#path(String)] resolves it.
    public String location(String urlOrPath) {
        return URL.matcher(urlOrPath).lookingAt() ? urlOrPath : path(urlOrPath).toString();
    }

    /// What the command may read: its caller's input, asked for with the first byte.
    public InputStream input() {
        return input;
    }

    /// Reads the first line of a file on this host, or of the standard input for `-`, without the spaces around it.
    /// This keeps a secret out of the process list.
    ///
    /// @throws IOException if the line is not text that [TextFile] accepts
    public String firstLineOf(String file) throws IOException {
        if (file.equals("-")) {
            return TextFile.firstLine(input, STANDARD_INPUT).strip();
        }
        Path path = path(file);
        try (InputStream in = Files.newInputStream(path)) {
            return TextFile.firstLine(in, path.toString()).strip();
        }
    }

    /// Reads the bytes of a file on this host, or of the standard input for `-`.
    ///
    /// @param limit bytes at most
    /// @throws IOException if it is longer, or cannot be read
    public byte[] contentOf(String file, int limit) throws IOException {
        return file.equals("-") ? TextFile.bytes(input, STANDARD_INPUT, limit) : TextFile.bytes(path(file), limit);
    }

    /// Reads a text file on this host, or the standard input for `-`, as [TextFile#decode] does.
    ///
    /// @param limit bytes at most
    /// @throws IOException if it is longer, is not text, or cannot be read
    public String textOf(String file, int limit) throws IOException {
        return TextFile.decode(
                contentOf(file, limit),
                file.equals("-") ? STANDARD_INPUT : path(file).toString());
    }
}
