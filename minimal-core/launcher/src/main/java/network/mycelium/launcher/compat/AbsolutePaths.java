package network.mycelium.launcher.compat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Makes the paths of file options and of a backup absolute. This serves nodes and components of earlier versions,
/// which do not know the caller's working directory.
public final class AbsolutePaths {
    /// Options that take a file.
    private static final Pattern FILE = Pattern.compile("--(([a-z-]+-)?file|seed-spore)");

    private static final List<String> BACKUP = List.of("node", "backup");

    private AbsolutePaths() {}

    public static List<String> in(List<String> given) {
        List<String> words = new ArrayList<>(given);
        boolean isBackup = given.size() > 2 && given.subList(0, 2).equals(BACKUP);
        // What follows belongs to another program.
        int end = given.contains("--") ? given.indexOf("--") : given.size();
        for (int i = 1; i < end; i++) {
            String word = given.get(i);
            String option = given.get(i - 1);
            if (option.equals("--value-file") && word.contains("=")) {
                int file = word.indexOf('=') + 1;
                words.set(i, word.substring(0, file) + absolute(word.substring(file)));
            } else if (FILE.matcher(option).matches() || isBackup && i > 1 && !word.startsWith("-")) {
                words.set(i, absolute(word));
            }
        }
        return words;
    }

    /// Except for the standard input and URLs.
    private static String absolute(String file) {
        return file.isEmpty() || file.equals("-") || file.matches("[a-z][a-z0-9+.-]+:.*")
                ? file
                : Path.of(file).toAbsolutePath().toString();
    }
}
