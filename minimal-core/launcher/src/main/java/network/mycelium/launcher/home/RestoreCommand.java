package network.mycelium.launcher.home;

import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.backup.BackupException;
import network.mycelium.backup.BackupReader;
import network.mycelium.backup.Manifest;
import network.mycelium.backup.Restore;
import network.mycelium.launcher.cli.ExitCode;
import network.mycelium.launcher.cli.LaunchException;
import network.mycelium.launcher.compat.LegacyPassphrase;
import network.mycelium.node.text.TextFile;

/// `restore`: makes a node home of a backup. No node runs there before, so none can do it.
///
/// @param passphrase a file whose first line it is, `-` for the standard input, or empty to be asked
public record RestoreCommand(Path home, Path file, String passphrase) {
    public static final String NAME = "restore";
    private static final String USAGE = """
            Usage: mycelium restore FILE [--home DIR] [--passphrase-file FILE|-]
                   mycelium restore --from TARGET --passphrase-file FILE|- [--env-file FILE] [--home DIR]
                                    [--at TIME] [--series SERIES] [--code FILE] [--rehearse]""";

    /// @param home what was named before the command, or the usual one
    /// @param words behind the command
    public static RestoreCommand parse(Path home, List<String> words) throws LaunchException {
        Path into = home;
        String passphrase = "";
        String file = "";
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            boolean isValued = word.equals("--home") || word.equals("--passphrase-file");
            if (isValued && i + 1 == words.size()) {
                throw misused(word + " needs a value.");
            }
            if (word.equals("--home")) {
                into = Path.of(words.get(++i));
            } else if (isValued) {
                passphrase = words.get(++i);
            } else if (word.equals("--help")) {
                throw new LaunchException(ExitCode.OK, "Make a node home of a backup\n" + USAGE);
            } else if (word.startsWith("-") || !file.isEmpty()) {
                throw misused("restore does not take " + word + ".");
            } else {
                file = word;
            }
        }
        if (file.isEmpty()) {
            throw misused("restore needs the file of a backup.");
        }
        return new RestoreCommand(into.toAbsolutePath().normalize(), Path.of(file), passphrase);
    }

    private static LaunchException misused(String problem) {
        return new LaunchException(ExitCode.USAGE, problem + "\n" + USAGE);
    }

    public int run(PrintStream out) throws LaunchException {
        try {
            Optional<char[]> secret = BackupReader.isLocked(file) ? Optional.of(secret(out)) : Optional.empty();
            tell(new Restore(home, new BackupReader(file, secret)).run(), out);
            return ExitCode.OK;
        } catch (BackupException e) {
            throw new LaunchException(ExitCode.FAILED, e.getMessage(), e);
        } catch (IOException e) {
            throw new LaunchException(
                    ExitCode.FAILED,
                    "%s was not restored into %s, where nothing is left of it. %s"
                            .formatted(file, home, NodeHome.describe(e)),
                    e);
        }
    }

    // A runtime without the module jdk.internal.le has no console where there is no terminal.
    @SuppressWarnings("SystemConsoleNull")
    private char[] secret(PrintStream out) throws IOException {
        if (passphrase.equals("-")) {
            return firstLine(System.in, "the standard input", out);
        }
        if (!passphrase.isEmpty()) {
            try (InputStream in = Files.newInputStream(Path.of(passphrase))) {
                return firstLine(in, passphrase, out);
            }
        }
        Console console = System.console();
        char[] typed = console == null || !console.isTerminal() ? null : console.readPassword("Passphrase: ");
        if (typed == null) {
            throw new BackupException(
                    "%s is locked: name a file whose first line is its passphrase by --passphrase-file."
                            .formatted(file));
        }
        return typed;
    }

    private char[] firstLine(InputStream in, String name, PrintStream out) throws IOException {
        byte[] line = TextFile.firstLineBytes(in, name);
        Optional<char[]> misread = LegacyPassphrase.opening(file, line);
        if (misread.isPresent()) {
            out.printf(
                    "Warning: an earlier release misread the encoding of %s, so other passphrases may open this"
                            + " backup. Save the passphrase as UTF-8, create a new backup and delete this one.%n",
                    name);
            return misread.get();
        }
        return TextFile.decode(line, name).strip().toCharArray();
    }

    private void tell(Manifest backup, PrintStream out) {
        out.printf(
                "Restored %d files (%d bytes) into %s, as they were at %s, %s ago.%n",
                backup.files().size(), backup.bytes(), home, backup.made(), age(backup.made()));
        new TreeMap<>(backup.about()).forEach((key, value) -> out.printf("%-8s %s%n", key, value));
        out.println("It has the key of that node: start it only if that one is gone for good.");
    }

    private static String age(Instant made) {
        Duration age = Duration.between(made, Instant.now());
        return age.toDays() > 0 ? age.toDays() + " days" : age.toHours() + " h " + age.toMinutesPart() + " min";
    }
}
