package network.mycelium.testkit.conditions;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Applies [Condition#SMALL], [Condition#BUSY] and [Condition#CARD] to one process and its children: a node, or a
/// server to compare it with. Other conditions are ignored, because they belong to a host.
public final class ProcessConditions implements AutoCloseable {
    private static final int SMALL_CPU_PERCENT = 10;
    private static final long SMALL_MEMORY = 1L << 30;

    private final List<String> prefix = new ArrayList<>();
    private Optional<Cgroup> cgroup = Optional.empty();
    private Optional<Contention> contention = Optional.empty();

    public ProcessConditions(Set<Condition> conditions) throws IOException {
        if (conditions.contains(Condition.CARD)) {
            prefix.addAll(SlowSync.prefix());
        }
        if (conditions.contains(Condition.SMALL) || conditions.contains(Condition.BUSY)) {
            cgroup = Optional.of(new Cgroup());
            prefix.addAll(cgroup.get().prefix());
        }
        try {
            if (conditions.contains(Condition.SMALL)) {
                cgroup.orElseThrow().limit(SMALL_CPU_PERCENT, SMALL_MEMORY);
            }
        } catch (IOException e) {
            close();
            throw e;
        }
        if (conditions.contains(Condition.BUSY)) {
            contention = cgroup.map(Contention::new);
        }
    }

    /// Why this host cannot apply the conditions, if it cannot.
    public static Optional<String> missing(Set<Condition> conditions) {
        try {
            new ProcessConditions(conditions).close();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("the conditions small and busy require root, and card a C compiler: " + e.getMessage());
        }
    }

    /// What the command begins with. The process that is started becomes the command, so signals reach it.
    public List<String> prefix() {
        return List.copyOf(prefix);
    }

    /// Ends the conditions. It kills no process, and may be called again.
    @Override
    public void close() throws IOException {
        try {
            contention.ifPresent(Contention::close);
        } finally {
            if (cgroup.isPresent()) {
                cgroup.get().close();
            }
        }
    }
}
