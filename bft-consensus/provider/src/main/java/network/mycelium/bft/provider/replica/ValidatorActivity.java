package network.mycelium.bft.provider.replica;

import java.util.Arrays;
import network.mycelium.bft.core.message.Message;

/// Judges the other validators by the consensus messages that arrive from them. An idle validator reports its position
/// every five seconds. Times are milliseconds of a monotonic clock. Thread-safe.
public final class ValidatorActivity {
    /// Four reports of an idle validator.
    static final long TIMEOUT_MILLIS = 20_000;

    private static final long NEVER = -1;

    /// What a validator does for the consensus.
    public enum State {
        VOTING("votes"),
        UNREACHABLE("is unreachable"),
        NOT_RUNNING("does not run the component bft in this epoch"),
        SILENT("sends no consensus messages"),
        BEHIND("does not catch up"),
        LOST_JOURNAL("lost its journal");

        private final String text;

        State(String text) {
            this.text = text;
        }

        /// The rest of a sentence that begins with the validator's name.
        public String text() {
            return text;
        }
    }

    private final long[] heard;
    private final boolean[] abstains;
    /// The final view that each one reported while it was behind, and since when it reports that.
    private final long[] stuckAt;

    private final long[] stuckSince;

    ValidatorActivity(int validators, long now) {
        heard = new long[validators];
        abstains = new boolean[validators];
        stuckAt = new long[validators];
        stuckSince = new long[validators];
        Arrays.fill(heard, now);
        Arrays.fill(stuckAt, NEVER);
    }

    /// @param from any number beyond the validators' places is an onlooker
    /// @param decided the view of this node's last final block
    synchronized void received(int from, Message message, long decided, long now) {
        if (from >= heard.length) {
            return;
        }
        if (now - heard[from] > TIMEOUT_MILLIS || message instanceof Message.Cast) {
            stuckAt[from] = NEVER;
        }
        heard[from] = now;
        if (message instanceof Message.Standing standing && standing.reminder().isEmpty()) {
            abstains[from] = standing.abstains();
            long at = standing.decided() < decided ? standing.decided() : NEVER;
            if (at != stuckAt[from]) {
                stuckAt[from] = at;
                stuckSince[from] = now;
            }
        }
    }

    synchronized State state(int place, long now) {
        if (now - heard[place] > TIMEOUT_MILLIS) {
            return State.SILENT;
        }
        if (abstains[place]) {
            return State.LOST_JOURNAL;
        }
        return stuckAt[place] != NEVER && heard[place] - stuckSince[place] > TIMEOUT_MILLIS
                ? State.BEHIND
                : State.VOTING;
    }
}
