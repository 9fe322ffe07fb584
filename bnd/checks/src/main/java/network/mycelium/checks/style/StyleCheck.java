package network.mycelium.checks.style;

import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.MalformedInputException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Checks the sources of a checkout by all rules; the build fails where one is broken.
public final class StyleCheck {
    /// What is made, installed or fetched.
    private static final Set<String> LEFT_OUT =
            Set.of("target", "node_modules", ".git", ".home", ".idea", ".vscode", ".settings", "__pycache__");

    private StyleCheck() {}

    /// @param args the directory of the checkout
    public static void main(String[] args) throws IOException {
        List<SourceFile> files = files(Path.of(args[0]));
        Exceptions exceptions;
        try (var in =
                new InputStreamReader(StyleCheck.class.getResourceAsStream("exceptions.txt"), StandardCharsets.UTF_8)) {
            exceptions = Exceptions.parse(in.readAllLines().stream());
        }
        List<Problem> all =
                Rules.ALL.stream().flatMap(rule -> rule.check(files).stream()).toList();
        exceptions
                .unneeded(all)
                .forEach(entry -> System.out.printf(
                        "exceptions.txt: nothing needs this any more: %s %s%n", entry.rule(), entry.path()));
        List<Problem> problems =
                all.stream().filter(problem -> !exceptions.cover(problem)).toList();
        problems.forEach(problem -> System.err.println("[ERROR] " + problem));
        if (!problems.isEmpty()) {
            System.err.printf(
                    "[ERROR] %d style violations. Fix them, or list them in exceptions.txt with a reason.%n",
                    problems.size());
            System.exit(1);
        }
    }

    /// All text files.
    static List<SourceFile> files(Path checkout) throws IOException {
        List<SourceFile> files = new ArrayList<>();
        Files.walkFileTree(checkout, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                return LEFT_OUT.contains(folder.getFileName().toString())
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (!file.getFileName().toString().matches("\\.git|.*\\.log|package-lock\\.json")) {
                    String path = checkout.relativize(file).toString().replace('\\', '/');
                    try {
                        files.add(new SourceFile(path, Files.readAllLines(file)));
                    } catch (MalformedInputException e) {
                        // It is no text: an image, an archive.
                        return FileVisitResult.CONTINUE;
                    }
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return files;
    }
}
