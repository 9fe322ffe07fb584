package network.mycelium.spores.provider.command;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.node.command.Access;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.Coordination.View;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.Range;
import network.mycelium.spores.core.store.Election;
import network.mycelium.spores.provider.access.CallerRights;
import network.mycelium.spores.provider.client.GroupAdmin;
import network.mycelium.spores.provider.client.GroupAdmin.GroupState;
import network.mycelium.spores.provider.client.Pages;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The primary spore as a source of facts: keys and locks.
@Component
public final class PrimarySource implements SporeSource {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final Coordination coordination;
    private final GroupAdmin admin;

    @Activate
    public PrimarySource(@Reference Coordination coordination, @Reference GroupAdmin admin) {
        this.coordination = coordination;
        this.admin = admin;
    }

    /// Short, so that the other sources are shown soon if the group has no majority.
    private Duration timeout() {
        return TIMEOUT.plus(admin.leaseTime());
    }

    @Override
    public Kind kind() {
        return Kind.PRIMARY;
    }

    @Override
    public State state() {
        try {
            GroupState state = admin.state(timeout());
            if (!state.leader().isEmpty()) {
                return new State(
                        "%d members, revision %d, %d of %d MiB"
                                .formatted(
                                        state.voters().size() + state.learners().size(),
                                        state.revision(),
                                        state.bytes() >> 20,
                                        state.limit() >> 20),
                        Optional.of(Duration.ZERO));
            }
            return new State(
                    "read-only: no leader, %d voters".formatted(state.voters().size()),
                    coordination.within(timeout()).readStale(Range.of(""), 0).age());
        } catch (CoordinationException e) {
            return new State(e.getMessage(), Optional.empty());
        }
    }

    @Override
    public List<Statement> about(String name) {
        return about(name, Access.FULL);
    }

    /// What is newest, or at least what the nearest member has.
    @Override
    public List<Statement> about(String name, Access caller) {
        Coordination keys = coordination.within(timeout());
        for (boolean stale : List.of(false, true)) {
            try {
                return about(name, new CallerRights(keys, caller), new Pages(keys, stale));
            } catch (CoordinationException e) {
                if (e.kind() == CoordinationException.Kind.DENIED) {
                    return List.of(new Statement(e.getMessage(), Duration.ZERO));
                }
            }
        }
        return List.of();
    }

    private static List<Statement> about(String name, CallerRights caller, Pages pages) throws CoordinationException {
        var lock = new Election(name);
        caller.read(Range.of(name), pages.stale());
        caller.read(lock.ranges().getFirst(), pages.stale());
        List<Statement> all = new ArrayList<>();
        View key = pages.read(Range.of(name), 1, found -> true);
        key.keys().forEach(found -> all.add(statement(found.text(), key)));
        View queue = pages.queue(lock);
        queue.keys().stream().limit(1).forEach(holder -> all.add(statement("lock held by " + holder.text(), queue)));
        return all;
    }

    private static Statement statement(String text, View view) {
        return new Statement(text, view.age().orElse(Duration.ZERO));
    }
}
