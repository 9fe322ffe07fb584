package network.mycelium.checks.style;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// All rules. To add one, add it here, and a test that shows what breaks it and what does not.
final class Rules {
    private static final int COLUMNS = 120;

    static final List<Rule> ALL = List.of(
            new LineRule(
                    "long-line",
                    file -> file.is("java") && !file.path().startsWith("bnd/template/"),
                    // A text that is long cannot be wrapped, and is left out here.
                    (file, line) -> line.length() > COLUMNS,
                    "over %d columns; wrap it".formatted(COLUMNS)),
            new LongFiles(400),
            new UnusedFiles(),
            new MissingTests(),
            new MissingClasses(),
            new DeadLinks(),
            new RetiredWords(List.of(Prose.MARKDOWN, Prose.JAVA_STRINGS, Prose.JAVA_COMMENTS)),
            new LineRule(
                    "white-space",
                    file -> !file.is("bnd"),
                    (file, line) -> !line.equals(line.stripTrailing()) || line.contains("\t") && !isTabbed(file),
                    "a tab, or space at the end of the line; remove it"),
            banned(
                    "left-over",
                    file -> true,
                    "\\b(TO" + "DO|FIX" + "ME|XX" + "X|HAC" + "K)\\b|^(<{7}|>{7}) ",
                    "finish it, or document what is missing"),
            banned(
                    "path-of-a-machine",
                    file -> true,
                    "(^|[\\s\"'`(=:])/(work|root|Users|home/[a-z]+)/",
                    "take the path from a setting, the home directory or a temporary directory"),
            banned(
                    "sleeping-test",
                    file -> file.is("java") && file.isTest(),
                    "\\bThread\\.sleep\\(",
                    "wait for a condition: await().until(...)"),
            banned(
                    "disabled-test",
                    file -> file.is("java") && file.isTest(),
                    "^\\s*@(Disabled|Ignore)\\b",
                    "fix the test or delete it; if a host may lack something, use an assumption"),
            banned(
                    "swallowed-error",
                    file -> file.is("java"),
                    "\\bcatch \\([^)]*\\) \\{\\s*\\}",
                    "handle it, or say in a comment why nothing is to be done"),
            new LostLogArguments(),
            banned(
                    "printed-stack",
                    file -> file.is("java"),
                    "\\.printStackTrace\\(\\)",
                    "log it with System.Logger, or throw"),
            banned(
                    "console-output",
                    file -> file.is("java")
                            && file.path()
                                    .matches(
                                            "(bundles|component-manager|repository-index|vm-manager/kubernetes)/.*/src/main/.*"),
                    "\\bSystem\\.(out|err)\\.print",
                    "log it with System.Logger, or return it from a command"));

    private Rules() {}

    private static Rule banned(String name, Predicate<SourceFile> files, String pattern, String fix) {
        Pattern banned = Pattern.compile(pattern);
        return new LineRule(name, files, (file, line) -> banned.matcher(line).find(), fix);
    }

    /// Whose format has tabs.
    private static boolean isTabbed(SourceFile file) {
        return file.is("go") || file.is("mod") || file.is("tsv");
    }
}
