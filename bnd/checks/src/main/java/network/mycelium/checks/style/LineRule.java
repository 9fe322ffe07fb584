package network.mycelium.checks.style;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/// A rule about each line alone.
///
/// @param files which it is about
/// @param breaks whether a line of a file breaks it
record LineRule(String name, Predicate<SourceFile> files, BiPredicate<SourceFile, String> breaks, String fix)
        implements Rule {
    @Override
    public List<Problem> check(List<SourceFile> all) {
        List<Problem> problems = new ArrayList<>();
        for (SourceFile file : all) {
            if (!files.test(file)) {
                continue;
            }
            for (int i = 0; i < file.code().size(); i++) {
                if (breaks.test(file, file.code().get(i))) {
                    problems.add(new Problem(file.path(), i + 1, name, fix));
                }
            }
        }
        return problems;
    }
}
