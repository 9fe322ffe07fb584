package network.mycelium.component;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.osgi.annotation.versioning.ProviderType;

/// What directives say of components on this node beside that they run: their settings, and that they run once. It is
/// kept across restarts, for what ran comes up again before the network is heard. A service; thread-safe.
///
/// Settings go into Configuration Admin, below the local ones: a key that is set in `config/` wins. They are in effect
/// before a component starts, and change without a restart.
@ProviderType
public interface DirectedComponents {
    /// What is said of one component, or of one instance of it.
    ///
    /// @param component its name, or `COMPONENT/INSTANCE`
    /// @param settings by `PID/KEY`; of bundles beyond the core alone
    /// @param once whether it does not come up by itself when the node boots: it needs a fence first
    record Terms(String component, Map<String, String> settings, boolean once) {
        /// The key that is added to each factory configuration of an instance of which this node runs several replicas.
        /// Its value is their number.
        public static final String REPLICAS = "mycelium.replicas";

        /// Whether it is said of an instance alone.
        public boolean isOfInstance() {
            return component.indexOf('/') > 0;
        }
    }

    /// All that holds from now on, in place of what held before. Where two set the same, the first one has it.
    ///
    /// @throws ComponentException STORAGE if it cannot be kept on the disk; then all is as it was
    void hold(List<Terms> all) throws ComponentException;

    /// What was last held.
    List<Terms> held();

    /// Why settings do not hold here, by component: a key that its version does not know, a value of another type, or
    /// one that another component has set.
    Map<String, List<String>> problems();

    /// Settings as they can be signed: each key with the pid that has it, each value checked.
    ///
    /// @param spec whose bundles are looked at; they are fetched if they are not in the cache
    /// @param settings by `PID/KEY`, or `KEY` where one pid of the component has such a setting
    /// @throws ComponentException if the bundles cannot be had here, and so nothing can be said of the settings
    /// @throws IllegalArgumentException if one is unknown, ambiguous or of another type, with what there is
    Map<String, String> qualified(String spec, Map<String, String> settings) throws ComponentException;

    /// Stops a component at once, whatever else changes meanwhile, and has nobody start it before it is allowed
    /// again: a load of it is refused. What is loaded of it stays, and says why. Waits for its bundles to stop,
    /// as long as those may take.
    ///
    /// @param why it may not run, for people
    void halt(String component, String why);

    /// Whether nothing runs any more of what was halted. A bundle that did not stop in time may run on until the node
    /// restarts.
    boolean hasStopped(String component);

    /// What is halted, with why.
    Map<String, String> halted();

    /// Ends that. What is still loaded starts again.
    void allow(String component);

    /// Updates the components of an earlier distribution to the installed one, as far as the network allows that.
    /// Health reports the others. Blocks while it updates, and returns at once if nothing is left to do.
    ///
    /// @param directed for a component's name, the versions that the network wants, as in a [Directive]; empty
    ///     while that is not known
    default void upgradeBundled(Function<String, Optional<String>> directed) {
        // A manager without a distribution has nothing to upgrade.
    }
}
