package network.mycelium.checks.style;

import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Prose uses standard terms, so that readers can search for them. `retired-words.txt` lists the replacements.
/// Java is checked only below `src/main`.
///
/// @param checked the kinds of prose that the rule applies to
record RetiredWords(List<Prose> checked) implements Rule {
    private static final List<Word> WORDS = load();

    private record Word(Pattern pattern, String replacement) {}

    @Override
    public String name() {
        return "retired-word";
    }

    @Override
    public List<Problem> check(List<SourceFile> files) {
        List<Problem> problems = new ArrayList<>();
        for (SourceFile file : files) {
            if (file.is("java") && !file.path().contains("src/main/")) {
                continue;
            }
            for (Prose prose : checked) {
                prose.of(file).forEach(line -> check(file, line, problems));
            }
        }
        return problems;
    }

    private void check(SourceFile file, Prose.Line line, List<Problem> problems) {
        for (Word word : WORDS) {
            word.pattern().matcher(line.text()).results().forEach(found -> {
                String advice = "replace \"%s\" with: %s".formatted(found.group(), word.replacement());
                problems.add(new Problem(file.path(), line.number(), name(), advice));
            });
        }
    }

    private static List<Word> load() {
        try (var in = new InputStreamReader(
                RetiredWords.class.getResourceAsStream("retired-words.txt"), StandardCharsets.UTF_8)) {
            return in.readAllLines().stream()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(RetiredWords::parse)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read retired-words.txt", e);
        }
    }

    private static Word parse(String line) {
        String[] parts = line.split(" -> ", 2);
        if (parts.length < 2) {
            throw new IllegalArgumentException(
                    "Invalid line in retired-words.txt: expected PATTERN -> REPLACEMENT, got: " + line);
        }
        // A word inside an option, a setting or a path is part of a name, and names do not change.
        String word = "(?<![\\w./-])(?:" + parts[0] + ")(?![\\w/-]|\\.\\w)";
        return new Word(Pattern.compile(word, Pattern.CASE_INSENSITIVE), parts[1]);
    }
}
