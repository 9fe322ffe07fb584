package network.mycelium.identity.core.swim.message;

/// Which of a member's words is meant: a later run of its node, or a higher incarnation of one run, is newer.
///
/// @param run grows with every start of the node
/// @param incarnation grows within a run, whenever the member says something new or refutes that it is dead
public record Version(long run, long incarnation) implements Comparable<Version> {
    @Override
    public int compareTo(Version other) {
        int byRun = Long.compare(run, other.run);
        return byRun != 0 ? byRun : Long.compare(incarnation, other.incarnation);
    }

    public boolean isAfter(Version other) {
        return compareTo(other) > 0;
    }

    public Version next() {
        return new Version(run, incarnation + 1);
    }
}
