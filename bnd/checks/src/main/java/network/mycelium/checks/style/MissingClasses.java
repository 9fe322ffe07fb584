package network.mycelium.checks.style;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The trees of the architecture name classes that are there: those at the beginning of a line, and all words that only
/// a class can be.
record MissingClasses() implements Rule {
    private static final Set<String> PAGES = Set.of("ARCHITECTURE.md", "docs/internals.md");
    private static final Pattern BETWEEN = Pattern.compile(", | -> ");
    private static final Pattern NAME = Pattern.compile("([A-Z]\\w+)(?:\\.\\w+)?");
    private static final Pattern CAMEL = Pattern.compile("\\b(?:[A-Z][a-z0-9]+){2,}\\b");

    @Override
    public String name() {
        return "missing-class";
    }

    @Override
    public List<Problem> check(List<SourceFile> files) {
        Set<String> there = files.stream()
                .filter(file -> file.is("java"))
                .map(SourceFile::stem)
                .collect(Collectors.toSet());
        List<Problem> problems = new ArrayList<>();
        for (SourceFile page : files) {
            boolean tree = false;
            for (int i = 0; PAGES.contains(page.path()) && i < page.lines().size(); i++) {
                String line = page.lines().get(i);
                if (line.startsWith("```")) {
                    tree = !tree;
                    continue;
                }
                for (String name : tree ? classes(line) : Set.<String>of()) {
                    if (!there.contains(name)) {
                        problems.add(new Problem(
                                page.path(), i + 1, name(), "there is no class " + name + "; name an existing one"));
                    }
                }
            }
        }
        return problems;
    }

    private static Set<String> classes(String line) {
        Set<String> names = new LinkedHashSet<>();
        for (String word : BETWEEN.split(line.strip().split(" {2,}")[0])) {
            Matcher name = NAME.matcher(word);
            if (name.matches()) {
                names.add(name.group(1));
            }
        }
        CAMEL.matcher(line).results().forEach(found -> names.add(found.group()));
        return names;
    }
}
