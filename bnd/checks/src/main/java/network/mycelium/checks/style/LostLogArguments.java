package network.mycelium.checks.style;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// A log message with arguments is a `MessageFormat`, in which a single quote hides the placeholders after it.
final class LostLogArguments implements Rule {
    private static final Pattern HIDDEN = Pattern.compile("\"[^\"]*(?<!')'(?!')[^\"]*\\{\\d}");

    @Override
    public String name() {
        return "lost-log-argument";
    }

    @Override
    public List<Problem> check(List<SourceFile> files) {
        return files.stream()
                .filter(file -> file.is("java") && !file.isTest())
                .flatMap(file -> IntStream.range(0, file.lines().size())
                        .filter(i -> HIDDEN.matcher(file.lines().get(i)).find())
                        .mapToObj(i -> new Problem(
                                file.path(), i + 1, name(), "a single quote hides a log argument; double it")))
                .toList();
    }
}
