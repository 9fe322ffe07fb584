package network.mycelium.capsules;

import java.util.Optional;
import network.mycelium.libp2p.multiformats.Cid;

/// The reproducible part of a result. Runners agree if their outcomes are equal.
///
/// @param failure the limit or trap that ended the program; empty if it exited by itself
/// @param output the directory `/out`; absent if it has no entries
/// @param stdout absent if the program wrote nothing
/// @param stderr absent if the program wrote nothing
/// @param fuel the Wasm instructions that ran; 0 for other kinds
public record Outcome(
        int exitCode, String failure, Optional<Cid> output, Optional<Cid> stdout, Optional<Cid> stderr, long fuel) {
    /// The longest [#failure], in characters.
    public static final int MAX_FAILURE = 1024;

    public Outcome {
        Checks.length("failure", failure, 0, MAX_FAILURE);
        Checks.range("fuel", fuel, 0, Long.MAX_VALUE);
    }

    /// Whether the program exited by itself with code 0.
    public boolean succeeded() {
        return exitCode == 0 && failure.isEmpty();
    }
}
