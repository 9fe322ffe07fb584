package network.mycelium.node.provider.ask;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import network.mycelium.support.thread.BoundedFanOut;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;

/// A [BoundedFanOut] to services of other bundles, which names the bundle of each one that fails. Thread-safe.
public final class ServiceFanOut<S, T> {
    /// The result of one service.
    ///
    /// @param problem why there is no value; empty if there is one
    /// @param bundle the symbolic name of the service's bundle, if there is no value
    public record Answer<T>(Optional<T> value, String problem, String bundle) {}

    private final BundleContext context;
    private final Class<S> type;
    private final BoundedFanOut<S, T> fanOut;

    public ServiceFanOut(BundleContext context, Class<S> type, Duration limit, BoundedFanOut.Question<S, T> question) {
        this.context = context;
        this.type = type;
        this.fanOut = new BoundedFanOut<>(type.getSimpleName(), limit, question);
    }

    /// The answers in the order of the sources.
    public List<Answer<T>> ask(Collection<? extends S> sources) throws InterruptedException {
        List<Answer<T>> answers = new ArrayList<>();
        Iterator<? extends S> asked = sources.iterator();
        for (BoundedFanOut.Answer<T> answer : fanOut.ask(sources)) {
            S source = asked.next();
            answers.add(
                    answer.value().isPresent()
                            ? new Answer<>(answer.value(), "", "")
                            : new Answer<>(Optional.empty(), Texts.reason(answer.problem()), owner(source)));
        }
        return answers;
    }

    /// By the registry: the class of a service may be another bundle's.
    private String owner(S source) {
        for (ServiceReference<S> reference : references()) {
            S service = context.getService(reference);
            context.ungetService(reference);
            if (service == source) {
                return reference.getBundle().getSymbolicName();
            }
        }
        return source.getClass().getName();
    }

    private Collection<ServiceReference<S>> references() {
        try {
            return context.getServiceReferences(type, null);
        } catch (InvalidSyntaxException e) {
            throw new IllegalStateException("There is no filter", e);
        }
    }
}
