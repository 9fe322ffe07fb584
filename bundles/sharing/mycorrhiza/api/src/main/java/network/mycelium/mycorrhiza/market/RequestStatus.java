package network.mycelium.mycorrhiza.market;

import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/// A request of this node at one moment.
///
/// @param id such as `r-81f2c04a`
/// @param place the place in line from 1, as the broker last reported it; 0 if unknown or not waiting
/// @param reason why the request waits, or why it ended
/// @param grant the active grant, or the last grant of a request that has ended
/// @param result what the job returned, once the request is completed
public record RequestStatus(
        String id,
        ResourceRequest request,
        Optional<Job> job,
        State state,
        Instant created,
        int place,
        String reason,
        Optional<Grant> grant,
        Optional<String> result) {
    /// The state of a request. A request whose grant breaks waits again under the same ID.
    public enum State {
        /// No provider has granted it yet.
        WAITING,
        /// It has an active grant.
        GRANTED,
        /// Its duration passed or its job returned.
        COMPLETED,
        /// Its job threw, or no member could ever serve it.
        FAILED,
        /// Its deadline passed while it waited.
        EXPIRED,
        /// The requester cancelled it.
        CANCELLED;

        /// Whether the request is waiting or granted. All other states are final.
        public boolean isOpen() {
            return this == WAITING || this == GRANTED;
        }

        /// The name in commands and metrics.
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
