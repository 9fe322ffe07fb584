package network.mycelium.component.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mycelium.component.ComponentEvent;
import network.mycelium.component.ComponentException;
import network.mycelium.component.provider.event.Events;
import network.mycelium.component.provider.readiness.Verdict;
import network.mycelium.component.provider.state.NodeSet.ComponentRecord;

/// Components that are as the test says.
final class FakeWard implements Supervisor.Ward {
    final Map<String, String> problems = new HashMap<>();
    final List<String> done = new ArrayList<>();
    final List<ComponentEvent> told = new CopyOnWriteArrayList<>();
    final Events events = new Events();
    Changes changes;
    boolean complete = true;
    boolean stopping;
    boolean halted;
    boolean heals;
    int heapPercent;
    Verdict.Kind kind = Verdict.Kind.FAILED;

    @Override
    public Changes changes() {
        return changes;
    }

    @Override
    public boolean isStopping() {
        return stopping;
    }

    @Override
    public boolean isHalted(ComponentRecord component) {
        return halted;
    }

    @Override
    public boolean isComplete(ComponentRecord component) {
        return complete;
    }

    @Override
    public Verdict verdict(ComponentRecord component) {
        return new Verdict(problem(component).isEmpty() ? Verdict.Kind.READY : kind, problem(component));
    }

    private String problem(ComponentRecord component) {
        return problems.getOrDefault(component.key(), "");
    }

    @Override
    public void fetchMissing() {
        assertThat(changes.lock().isHeldByCurrentThread()).isFalse();
        done.add("fetch");
    }

    @Override
    public String restart(ComponentRecord component, Duration timeout) {
        done.add("restart " + component.key());
        if (heals) {
            problems.clear();
        }
        return problem(component);
    }

    @Override
    public void unload(ComponentRecord component, String cause) {
        done.add("unload " + component.key() + " by " + cause);
        heapPercent -= 20;
    }

    @Override
    public void giveUp(ComponentRecord component, String problem) throws ComponentException {
        done.add("give up " + component.key());
    }
}
