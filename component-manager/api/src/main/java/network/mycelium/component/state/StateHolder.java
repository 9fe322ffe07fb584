package network.mycelium.component.state;

import java.io.IOException;
import java.util.List;
import network.mycelium.component.Directive;
import org.osgi.annotation.versioning.ConsumerType;

/// Reports the volumes or disks that a component stores on this node. A whiteboard service; a component may register
/// several. The director calls it every second, so no method may block.
@ConsumerType
public interface StateHolder {
    /// The component's name.
    String component();

    /// All copies on this node, also those of instances that do not run here or are no longer directed.
    List<StateCopy> copies();

    /// False until [#copies] is complete for the first time. Meanwhile no other node claims unowned data.
    default boolean isListed() {
        return true;
    }

    /// Whether an instance of the component stores state with this holder. Called for directives that do not declare
    /// it, because an older version signed them.
    boolean isStateful(Directive directive);

    /// Called before each listing for an instance that this node had when it started, if its directive declares no
    /// [shared data][Directive.State#shared]. A host path that the holder lists for it from then on pins it here.
    ///
    /// @since 1.3
    default void adopt(Directive directive) throws IOException {}

    /// Whether the places of such an instance are one owner and its standbys, rather than separate replicas.
    default boolean isReplicated(Directive directive) {
        return false;
    }

    /// Whether the component moves the instance's data when its [StateBinding] gets a target.
    default boolean canMove(String instance) {
        return false;
    }

    /// How far the move of an instance is, for people; empty if unknown.
    default String progress(String instance) {
        return "";
    }
}
