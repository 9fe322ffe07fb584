package network.mycelium.component;

import java.util.Map;
import org.osgi.annotation.versioning.ConsumerType;

/// How the instances of a component do on this node. A whiteboard service of a component that has instances. It is
/// asked every second and must answer at once; without it an instance counts as healthy when the component runs.
///
/// Other members see it: an old replica stops when the new one is healthy, and a rollout continues when its nodes have
/// been healthy for a window.
@ConsumerType
public interface InstanceHealth {
    enum State {
        /// It is on its way, or looked at again.
        STARTING,
        HEALTHY,
        /// It does not do what it is for. It stays where it is; a rollout that brought it goes back.
        FAILED,
        /// This node cannot run it, whatever is tried: another one is looked for.
        UNFIT
    }

    /// @param problem why it is not healthy, for people; or empty
    /// @param runs the setting by which it runs, as it was directed, such as a whole document: what is said of
    ///     another one does not count
    record Health(State state, String problem, String runs) {}

    /// The component's name.
    String component();

    /// By the instances' names; who is not among them is on its way.
    Map<String, Health> instances();

    /// Whether an instance that is `STARTING` is being prepared, as while its image is downloaded. That time does not
    /// count towards the five minutes after which it has failed, so the component has to end work that stalls.
    ///
    /// @since 3.12
    default boolean isPreparing(String instance) {
        return false;
    }
}
