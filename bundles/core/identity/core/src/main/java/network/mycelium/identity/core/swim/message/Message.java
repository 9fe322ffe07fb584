package network.mycelium.identity.core.swim.message;

import java.util.List;

/// A message between two connected members. Every message counts as a heartbeat.
public sealed interface Message {
    /// How many words, suspicions or places one message has at most.
    int MAX_NEWS = 256;

    /// How many members one message compares at most.
    int MAX_HELD = 8192;

    /// Into how many parts the members are cut where two nodes compare what they know of them.
    int PARTS = 64;

    /// That the sender lives.
    ///
    /// @param sum over all that it knows, now and then; 0 else
    /// @param pace what the sender asks for or accepts on this link
    record Beat(long sum, Pace pace) implements Message {
        public Beat(long sum) {
            this(sum, Pace.NORMAL);
        }
    }

    /// The heartbeat interval of a link. It is the longer one only while neither side announces `NORMAL`, so a version
    /// that does not know this field keeps the normal interval in both directions.
    enum Pace {
        NORMAL,
        /// The sender saves power, and requests the longer interval.
        ECO,
        /// The sender accepts the receiver's request.
        ACCEPTED
    }

    /// What changed, or what was asked for.
    record News(List<Alive> alive, List<Suspicion> suspected) implements Message {}

    /// Asks for members' words with their reports, and for who misses members.
    record Want(List<Long> words, List<Long> doubts) implements Message {}

    /// Asks whether the receiver hears a member.
    record Ask(long place) implements Message {}

    /// The sender hears it.
    ///
    /// @param millis since it last did
    record Heard(long place, long millis) implements Message {}

    /// A sum for each part of what the sender knows.
    record Sums(long[] sums) implements Message {}

    /// All that the sender knows of in some parts.
    ///
    /// @param parts a bit for each
    record Held(long parts, List<Entry> entries) implements Message {}

    /// @param suspected whether most of its watchers miss it
    record Entry(long place, Version version, boolean suspected) {}
}
