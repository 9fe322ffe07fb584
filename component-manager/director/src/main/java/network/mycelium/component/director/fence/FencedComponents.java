package network.mycelium.component.director.fence;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import network.mycelium.component.DirectedComponents;
import network.mycelium.component.fence.Fencing;

/// The components that directives run once. Thread-safe; [#follow] is called by one thread.
public final class FencedComponents implements AutoCloseable {
    private final Fencing fencing;
    private final DirectedComponents components;
    private final Runnable changed;
    private final LongSupplier nanos;
    private final ExecutorService calls = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<String, FencedComponent> all = new ConcurrentSkipListMap<>();

    /// @param changed told when a fence came or went; it must not block
    /// @param nanos a clock that only grows
    public FencedComponents(Fencing fencing, DirectedComponents components, Runnable changed, LongSupplier nanos) {
        this.fencing = fencing;
        this.components = components;
        this.changed = changed;
        this.nanos = nanos;
    }

    /// Those whose fence this node has, which it may therefore run.
    public Set<String> held() {
        Set<String> held = new TreeSet<>();
        all.forEach((name, one) -> {
            if (one.isHeld()) {
                held.add(name);
            }
        });
        return held;
    }

    /// Does not wait for a fence.
    ///
    /// @param fenced all that may run under a fence only, with whether this node should run it
    /// @param kept about which something is directed that this node cannot read: its fence stays with what runs
    public void follow(Map<String, Boolean> fenced, Set<String> kept) {
        // Those too that were directed to run once when this node or its director ended, and are not any more.
        components.halted().keySet().stream()
                .filter(name -> !kept.contains(name))
                .forEach(this::of);
        all.entrySet()
                .removeIf(entry -> !fenced.containsKey(entry.getKey())
                        && !kept.contains(entry.getKey())
                        && entry.getValue().free());
        fenced.forEach((name, isWanted) -> of(name).follow(isWanted));
    }

    /// Adopts the fences that this node already has for these components. A component that acquired its own fence
    /// before it was directed to run once keeps running.
    public void adopt(Stream<String> components) {
        components
                .filter(name -> !all.containsKey(name)
                        && fencing.held(Fencing.COMPONENT + name).isPresent())
                .forEach(this::of);
    }

    private FencedComponent of(String component) {
        return all.computeIfAbsent(component, name -> {
            var one = new FencedComponent(name, fencing, components, calls, changed, nanos);
            one.adopt();
            return one;
        });
    }

    /// Why one does not run: nobody gives fences, or this node should run it and waits. Empty else.
    public String problem(String component) {
        String nobody = fencing.problem();
        return nobody.isEmpty()
                ? Optional.ofNullable(all.get(component))
                        .map(FencedComponent::problem)
                        .orElse("")
                : FencedComponent.unfenced(nobody);
    }

    /// Those that should run here and do not, with why.
    public Map<String, String> problems() {
        Map<String, String> problems = new TreeMap<>();
        all.forEach((name, one) -> {
            if (!one.problem().isEmpty()) {
                problems.put(name, one.problem());
            }
        });
        return problems;
    }

    @Override
    public void close() {
        all.values().forEach(FencedComponent::end);
        BoundedCalls.end(calls);
    }
}
