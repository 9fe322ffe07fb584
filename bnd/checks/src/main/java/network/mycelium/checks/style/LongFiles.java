package network.mycelium.checks.style;

import java.util.List;

/// A long Java file usually has several jobs. One that has a single job stays whole, with an entry in `exceptions.txt`.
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
                        "%d lines are more than %d; split the file by its jobs, or name its one job in exceptions.txt"
                                .formatted(file.lines().size(), limit)))
                .toList();
    }
}
