package network.mycelium.spores.service;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.osgi.annotation.versioning.ProviderType;

/// Which node offers which service. Each bundle has a service object of its own, and what it registered goes
/// when it stops. It is there while the node belongs to a network. Thread-safe.
///
/// Each node signs what it offers and tells it to all; look-ups are answered from memory. A node that is set to
/// keep no records of others (`records=0`) asks some of them instead, for 3 s at most, and while none answers
/// it goes by what it knows. A node that dies or is not heard is skipped at once when the others know, which
/// takes them 3 to 5 s.
@ProviderType
public interface Directory {
    /// Services of one node at most, and the bytes that they take together, in UTF-8.
    int MAX_SERVICES = 64;

    int MAX_BYTES = 5 << 10;

    /// How many instances [#call] tries.
    int MAX_TRIES = 3;

    /// Offers a service from now on; it is passing until it says otherwise. Others know it within 2 s, and
    /// after many changes in a short time within 5 s.
    ///
    /// @throws IllegalStateException if this node offers too many already, with what to do
    Registration register(Service service);

    /// Those that serve now, the ones to ask first at the front: passing before warning, then this node's own,
    /// then in an order that each node has for itself, so that the load spreads.
    List<Instance> find(String name);

    /// Those of members that are not heard now, as they offered them last. They are forgotten after five minutes, or
    /// when their member is heard again and offers others.
    List<Instance> lost(String name);

    /// The names of all services that somebody offers now, in their order; without records of others, of those
    /// that were looked up lately.
    List<String> names();

    /// Calls a listener with what [#find] answers: now, and whenever that changed, on a thread of its own.
    ///
    /// @return closing it ends that
    AutoCloseable watch(String name, Consumer<List<Instance>> listener);

    /// What is done with an instance.
    @FunctionalInterface
    interface Call<T> {
        T call(Instance instance) throws IOException;
    }

    /// Calls the first instance, and the next one if that fails: three at most, so that the call must bear to
    /// be done twice. How long one may take the call itself decides, such as by
    /// [network.mycelium.libp2p.Stream#timeout].
    ///
    /// @throws IOException if nobody offers the service, or what the last one that was tried threw
    default <T> T call(String name, Call<T> call) throws IOException {
        IOException last = null;
        for (Instance instance : find(name).stream().limit(MAX_TRIES).toList()) {
            try {
                return call.call(instance);
            } catch (IOException e) {
                if (last != null) {
                    e.addSuppressed(last);
                }
                last = e;
            }
        }
        throw last != null
                ? last
                : new IOException("No member offers the service %s; `spore services` lists the available services"
                        .formatted(name));
    }
}
