package network.mycelium.spores.provider.client;

import java.util.List;
import network.mycelium.spores.Coordination.View;
import network.mycelium.spores.CoordinationException.Kind;
import network.mycelium.spores.Event;
import network.mycelium.spores.core.store.Result;
import network.mycelium.spores.provider.client.GroupAdmin.GroupState;

/// What a node of the group says: `coordination.proto`.
sealed interface Answer {
    record Changed(Result result) implements Answer {}

    /// @param answers one for each transaction, in their order
    record Batched(List<Answer> answers) implements Answer {}

    /// @param sessionMillis the group's time until the requested session expires; 0 if that is not known
    record Found(View view, long sessionMillis) implements Answer {}

    /// @param revision up to which all changes are told
    /// @param compacted whether some after the known revision are forgotten
    record Changes(List<Event> events, long revision, boolean compacted) implements Answer {}

    record Inspected(GroupState state) implements Answer {}

    /// Another node must be asked.
    ///
    /// @param leader empty if none is known
    /// @param nothingDone whether it is certain that nothing came of the request
    record Elsewhere(String leader, String why, boolean nothingDone) implements Answer {}

    /// Nobody will do it.
    ///
    /// @param kind INVALID or DENIED
    record Refusal(Kind kind, String message) implements Answer {}
}
