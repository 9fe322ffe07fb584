package network.mycelium.checks.style;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Where the documentation says which test shows something, there is that test.
record MissingTests() implements Rule {
    private static final Pattern TEST = Pattern.compile("`([A-Z]\\w*(?:Test|[a-z]IT))`");

    @Override
    public String name() {
        return "missing-test";
    }

    @Override
    public List<Problem> check(List<SourceFile> files) {
        Set<String> there = files.stream()
                .filter(file -> file.is("java") && file.isTest())
                .map(SourceFile::stem)
                .collect(Collectors.toSet());
        List<Problem> problems = new ArrayList<>();
        for (SourceFile file : files) {
            for (int i = 0; file.is("md") && i < file.lines().size(); i++) {
                Matcher test = TEST.matcher(file.lines().get(i));
                while (test.find()) {
                    if (!there.contains(test.group(1))) {
                        problems.add(new Problem(
                                file.path(),
                                i + 1,
                                name(),
                                "there is no " + test.group(1) + "; name an existing test"));
                    }
                }
            }
        }
        return problems;
    }
}
