package network.mycelium.checks.style;

import java.util.List;

/// Java files are read by people: most have under 300 lines, and none has more than the limit.
record LongFiles(int limit) implements Rule {
    @Override
    public String name() {
        return "long-file";
    }

    @Override
    public List<Problem> check(List<SourceFile> files) {
        return files.stream()
                .filter(file -> file.is("java") && file.lines().size() > limit)
                .map(file -> new Problem(
                        file.path(),
                        limit + 1,
                        name(),
                        "%d lines exceed the limit of %d; split the file by responsibility"
                                .formatted(file.lines().size(), limit)))
                .toList();
    }
}
