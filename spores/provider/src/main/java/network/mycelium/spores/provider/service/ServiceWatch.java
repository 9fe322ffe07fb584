package network.mycelium.spores.provider.service;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.mycelium.spores.service.Instance;
import network.mycelium.support.loop.ControlLoop;

/// Tells one listener what is found, whenever that changed, on a thread of its own: one that hangs holds up
/// nobody else.
final class ServiceWatch implements AutoCloseable {
    private static final Logger LOG = System.getLogger(ServiceWatch.class.getName());
    private static final Duration POLL = Duration.ofSeconds(5);

    private final Supplier<List<Instance>> question;
    private final Consumer<List<Instance>> listener;
    private final ControlLoop loop;
    private final Duration pause;
    private List<Instance> told;

    /// @param asks whether others must be asked now and then, for they tell nothing by themselves
    ServiceWatch(String name, Supplier<List<Instance>> question, Consumer<List<Instance>> listener, boolean asks) {
        this.pause = asks ? POLL : Duration.ofDays(1);
        this.question = question;
        this.listener = listener;
        this.loop = ControlLoop.adaptive("watch of " + name, POLL, this::pass);
    }

    ServiceWatch start() {
        loop.start();
        return this;
    }

    /// The answer may be another one.
    void look() {
        loop.wake();
    }

    private Duration pass() {
        List<Instance> now = question.get();
        if (!now.equals(told)) {
            told = now;
            tell(now);
        }
        return pause;
    }

    private void tell(List<Instance> instances) {
        try {
            listener.accept(instances);
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "a service listener failed; it is called again at the next change", e);
        }
    }

    @Override
    public void close() {
        loop.close();
    }
}
