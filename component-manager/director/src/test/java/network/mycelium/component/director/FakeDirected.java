package network.mycelium.component.director;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.component.ComponentException;
import network.mycelium.component.DirectedComponents;

/// What a director says of components beside that they run, in memory.
public final class FakeDirected implements DirectedComponents {
    /// All that was held, the last at the end.
    final List<List<Terms>> history = new CopyOnWriteArrayList<>();
    public final Map<String, String> halted = new ConcurrentHashMap<>();
    /// What does not stop.
    public final Set<String> stuck = ConcurrentHashMap.newKeySet();
    final Map<String, List<String>> problems = new ConcurrentHashMap<>();
    /// The director reads the problems once in each pass.
    final AtomicInteger problemReads = new AtomicInteger();
    /// The only setting that there is.
    volatile String known = "weather.pid/quota";
    volatile boolean unavailable;
    private volatile List<Terms> held = List.of();

    @Override
    public void hold(List<Terms> all) {
        if (!all.equals(held)) {
            held = List.copyOf(all);
            history.add(held);
        }
    }

    @Override
    public List<Terms> held() {
        return held;
    }

    @Override
    public Map<String, List<String>> problems() {
        problemReads.incrementAndGet();
        return new TreeMap<>(problems);
    }

    @Override
    public Map<String, String> qualified(String spec, Map<String, String> settings) throws ComponentException {
        if (unavailable) {
            throw new ComponentException(ComponentException.Kind.UNAVAILABLE, "no source has it");
        }
        Map<String, String> all = new TreeMap<>();
        settings.forEach((key, value) -> {
            if (!known.equals(key) && !known.endsWith("/" + key)) {
                throw new IllegalArgumentException("it has no setting " + key);
            }
            all.put(known, value);
        });
        return all;
    }

    @Override
    public void halt(String component, String why) {
        halted.put(component, why);
    }

    @Override
    public boolean hasStopped(String component) {
        return !stuck.contains(component);
    }

    @Override
    public Map<String, String> halted() {
        return Map.copyOf(halted);
    }

    @Override
    public void allow(String component) {
        halted.remove(component);
    }
}
