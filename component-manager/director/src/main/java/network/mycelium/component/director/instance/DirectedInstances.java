package network.mycelium.component.director.instance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import network.mycelium.component.ComponentException;
import network.mycelium.component.DirectedComponents;
import network.mycelium.component.InstanceHealth;
import network.mycelium.component.director.statement.InstanceCodec.Key;
import network.mycelium.component.director.statement.Policy;

/// Directed components, of which an instance can be halted as a whole component can: its settings are taken away, so
/// that the component ends it. Thread-safe.
public final class DirectedInstances implements DirectedComponents {
    /// For so long a halt waits for an instance to end. Until it has, its fence stays here anyway.
    private static final Duration END = Duration.ofSeconds(2);
    private static final Duration BETWEEN = Duration.ofMillis(20);

    /// What the terms of a component's policy are called, after its name.
    private static final String POLICY = " (policy)";

    static {
        // Threads of other components come by here. Where two load a class at the same moment, Felix may keep one of
        // them for ever, and with it the bundle that it is of: so this one is there before.
        Objects.requireNonNull(Key.class);
    }

    private final DirectedComponents components;
    private final Supplier<? extends Collection<InstanceHealth>> healths;
    /// Instances that may not run, with why.
    private final Map<String, String> halted = new ConcurrentSkipListMap<>();
    /// Guards what is held.
    private final Object lock = new Object();

    private volatile List<Terms> policies = List.of();

    /// @param healths what components say of their instances
    public DirectedInstances(DirectedComponents components, Supplier<? extends Collection<InstanceHealth>> healths) {
        this.components = components;
        this.healths = healths;
    }

    /// Whether terms, or what else has a key, are of an instance.
    public static boolean isInstance(String key) {
        return key.indexOf('/') > 0;
    }

    @Override
    public void hold(List<Terms> all) throws ComponentException {
        synchronized (lock) {
            components.hold(all.stream()
                    .filter(one -> !halted.containsKey(one.component()))
                    .toList());
        }
    }

    /// Policies, which go before all else from the next [#hold] on.
    public void follow(List<Policy.Held> held) {
        policies = held.stream()
                .filter(one -> !one.settings().isEmpty())
                .map(one -> new Terms(one.policy().component() + POLICY, one.settings(), false))
                .toList();
    }

    /// Of components as a whole and of instances, together.
    public void hold(List<Terms> ofComponents, List<Terms> ofInstances) throws ComponentException {
        List<Terms> all = new ArrayList<>(policies);
        all.addAll(ofComponents);
        all.addAll(ofInstances);
        hold(all);
    }

    /// What is held of components as a whole.
    public List<Terms> heldOfComponents() {
        return held().stream()
                .filter(one -> !isInstance(one.component()) && !one.component().endsWith(POLICY))
                .toList();
    }

    @Override
    public void upgradeBundled(Function<String, Optional<String>> directed) {
        components.upgradeBundled(directed);
    }

    @Override
    public List<Terms> held() {
        return components.held();
    }

    /// Those with a policy are the component's own.
    @Override
    public Map<String, List<String>> problems() {
        Map<String, List<String>> all = new TreeMap<>();
        components
                .problems()
                .forEach((component, problems) -> all.computeIfAbsent(
                                component.endsWith(POLICY)
                                        ? component.substring(0, component.length() - POLICY.length())
                                        : component,
                                name -> new ArrayList<>())
                        .addAll(problems));
        return all;
    }

    @Override
    public Map<String, String> qualified(String spec, Map<String, String> settings) throws ComponentException {
        return components.qualified(spec, settings);
    }

    /// Components some instance of which has not ended yet, whether it is wanted or not: they end it before they go.
    public Set<String> busy() {
        return healths.get().stream()
                .filter(one -> !one.instances().isEmpty())
                .map(InstanceHealth::component)
                .collect(Collectors.toSet());
    }

    @Override
    public void halt(String key, String why) {
        if (!isInstance(key)) {
            components.halt(key, why);
            return;
        }
        halted.put(key, why);
        try {
            hold(held());
        } catch (ComponentException e) {
            // Its settings hold on: that it has not stopped keeps its fence here, and each look tries again.
            throw new IllegalStateException("%s cannot be ended: %s".formatted(key, e.getMessage()), e);
        }
        long begun = System.nanoTime();
        while (!hasStopped(key)
                && System.nanoTime() - begun < END.toNanos()
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(BETWEEN.toNanos());
        }
    }

    @Override
    public boolean hasStopped(String key) {
        if (!isInstance(key)) {
            return components.hasStopped(key);
        }
        Key instance = Key.parse(key);
        return held().stream().noneMatch(one -> one.component().equals(key))
                && healths.get().stream()
                        .filter(one -> one.component().equals(instance.component()))
                        .noneMatch(one -> one.instances().containsKey(instance.instance()));
    }

    @Override
    public Map<String, String> halted() {
        Map<String, String> all = new TreeMap<>(components.halted());
        all.putAll(halted);
        return all;
    }

    @Override
    public void allow(String key) {
        if (isInstance(key)) {
            halted.remove(key);
        } else {
            components.allow(key);
        }
    }
}
