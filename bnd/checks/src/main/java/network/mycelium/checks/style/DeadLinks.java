package network.mycelium.checks.style;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Every link to a file, directory or heading of the checkout must resolve.
record DeadLinks() implements Rule {
    private static final Pattern LINK = Pattern.compile("]\\((?![a-z]+:)([^)#\\s]*)(?:#([^)\\s]*))?\\)");
    private static final Pattern IMAGE = Pattern.compile(".*\\.(png|jpg|webp)");

    @Override
    public String name() {
        return "dead-link";
    }

    @Override
    public List<Problem> check(List<SourceFile> files) {
        // A directory has no headings.
        Map<String, Set<String>> there = new HashMap<>();
        for (SourceFile file : files) {
            for (Path folder = Path.of(file.path()).getParent(); folder != null; folder = folder.getParent()) {
                there.putIfAbsent(folder.toString(), Set.of());
            }
            there.put(file.path(), file.is("md") ? headings(file) : Set.of());
        }
        List<Problem> problems = new ArrayList<>();
        for (SourceFile file : files) {
            if (file.is("md") && !file.path().startsWith("bnd/template/")) {
                check(file, there, problems);
            }
        }
        return problems;
    }

    private void check(SourceFile file, Map<String, Set<String>> there, List<Problem> problems) {
        for (int i = 0; i < file.lines().size(); i++) {
            // What is quoted as code is no link.
            Matcher link = LINK.matcher(file.lines().get(i).replaceAll("`[^`]*`", ""));
            while (link.find()) {
                String target = link.group(1).isEmpty()
                        ? file.path()
                        : Path.of(file.path())
                                .resolveSibling(link.group(1))
                                .normalize()
                                .toString();
                String heading = link.group(2);
                if (IMAGE.matcher(target).matches()) {
                    continue;
                }
                if (!there.containsKey(target)) {
                    problems.add(new Problem(file.path(), i + 1, name(), "there is no " + target));
                } else if (heading != null && !there.get(target).contains(heading)) {
                    problems.add(new Problem(
                            file.path(), i + 1, name(), "%s has no heading #%s".formatted(target, heading)));
                }
            }
        }
    }

    /// As web sites for Markdown name them.
    private static Set<String> headings(SourceFile file) {
        Set<String> headings = new HashSet<>();
        boolean code = false;
        for (String line : file.lines()) {
            code ^= line.strip().startsWith("```");
            if (!code && line.matches("#{1,6} .*")) {
                headings.add(line.replaceFirst("#+ ", "")
                        .strip()
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\p{L}\\p{N} _-]", "")
                        .replace(' ', '-'));
            }
        }
        return headings;
    }
}
