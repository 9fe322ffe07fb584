package network.mycelium.component;

import java.util.Map;
import java.util.Optional;
import network.mycelium.node.command.Access;
import org.osgi.annotation.versioning.ConsumerType;

/// A kind of part that a file of the desired state can have, such as `deployments`: a whiteboard service of the bundle
/// that knows what such a part means. Each part is one statement of the network. `network apply` and `network export`
/// ask it, on threads of their own.
@ConsumerType
public interface DesiredKind {
    /// What a file calls its parts together, as `deployments`.
    String name();

    /// The kind of the statements that its parts are, as `directive`.
    String statement();

    /// The key of a part's statement.
    String key(String part);

    /// What there is now, as a file says it: the fields of each part by its name, with values as
    /// [JsonText][network.mycelium.node.command.JsonText] reads them.
    Map<String, Map<String, Object>> present();

    /// As [#present()], with the sealed values that a caller with this access may read.
    ///
    /// @since 3.15
    default Map<String, Map<String, Object>> presentFor(Access caller) {
        return present();
    }

    /// What it takes to have a part as a file says it. Nothing is changed yet.
    ///
    /// @param fields as the file has them
    /// @throws IllegalArgumentException if they make no sense; the message begins with the path of the field and a
    /// colon,
    ///     as `ports[0].port: `, if it is about one
    /// @throws Exception if that cannot be told now
    Change change(String part, Map<String, Object> fields) throws Exception;

    /// What it takes to have a part no more.
    Change removal(String part) throws Exception;

    /// @param before what there is, as a file says it; empty: nothing
    /// @param after what there will be; equal to `before` if nothing is to be done
    record Change(Optional<Map<String, Object>> before, Optional<Map<String, Object>> after, Deed deed) {}

    /// Signs a change, in place of what was there when it was worked out and of nothing else.
    @FunctionalInterface
    interface Deed {
        /// @param force also where it does nothing now, as [Director#direct]
        /// @throws Exception whose message says why it cannot be done, and what to do
        void run(boolean force) throws Exception;

        /// The directive that [#run] would sign, if it signs one. The placement of all of them is checked before
        /// anything is signed.
        default Optional<Directive> directive() {
            return Optional.empty();
        }

        /// Does the steps of [#run] that can fail and sign nothing, such as resolving an image. It is called for all
        /// parts of a file before the first one is run, and not for `--plan`.
        ///
        /// @throws Exception whose message says why the change cannot be made
        default void prepare() throws Exception {}
    }
}
