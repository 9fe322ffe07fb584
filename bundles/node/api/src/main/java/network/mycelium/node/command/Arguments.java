package network.mycelium.node.command;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.node.text.TextFile;

/// The words after a command: options that begin with `--`, and the rest. After a `--` alone all are words.
public final class Arguments {
    private static final String STANDARD_INPUT = "the standard input";
    /// A scheme has two letters at least: one letter is a drive.
    private static final Pattern URL = Pattern.compile("[a-z][a-z0-9+.-]+:");

    private final List<String> words = new ArrayList<>();
    private final Map<String, List<String>> options = new HashMap<>();
    private final InputStream input;
    private final Path directory;
    private Access access = Access.FULL;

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
            if (word.equals("--")) {
                for (i++; i < given.length; i++) {
                    arguments.words.add(String.valueOf(given[i]));
                }
            } else if (!word.startsWith("--")) {
                arguments.words.add(word);
            } else if (flags.contains(word)) {
                arguments.options.put(word, List.of(""));
            } else if (valued.contains(word)) {
                if (++i == given.length) {
                    throw new UsageException(word + " needs a value.");
                }
                arguments
                        .options
                        .computeIfAbsent(word, option -> new ArrayList<>())
                        .add(String.valueOf(given[i]));
            } else {
                throw new UsageException("Unknown option " + word + ".");
            }
        }
        if (arguments.words.size() < least || arguments.words.size() > most) {
            throw new UsageException(arguments.words.size() < least ? "Something is missing." : "Too many words.");
        }
        return arguments;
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

    public boolean has(String option) {
        return options.containsKey(option);
    }

    /// The value that was given last.
    public String option(String name, String otherwise) {
        return has(name) ? options.get(name).getLast() : otherwise;
    }

    /// All values of an option that may be given several times, in their order.
    public List<String> all(String name) {
        return List.copyOf(options.getOrDefault(name, List.of()));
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

    /// What was given as `KEY=VALUE` with commas between, in its order.
    ///
    /// @throws UsageException if one is not written so
    public Map<String, String> pairs(String option) {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (String pair : list(option, "")) {
            String[] parts = pair.split("=", 2);
            if (parts.length < 2) {
                throw new UsageException("%s takes KEY=VALUE, not %s.".formatted(option, pair));
            }
            pairs.put(parts[0], parts[1]);
        }
        return pairs;
    }

    /// @throws UsageException if it is none
    public int number(String name, int otherwise) {
        try {
            return has(name) ? Integer.parseInt(option(name, "")) : otherwise;
        } catch (NumberFormatException e) {
            throw new UsageException(name + " needs a whole number, not " + option(name, "") + ".", e);
        }
    }

    public String word(int i, String otherwise) {
        return i < words.size() ? words.get(i) : otherwise;
    }

    /// @throws UsageException if there are not so many
    public String word(int i) {
        if (i >= words.size()) {
            throw new UsageException("Something is missing.");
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
