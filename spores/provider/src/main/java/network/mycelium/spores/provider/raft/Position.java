package network.mycelium.spores.provider.raft;

/// An entry, by which logs compare: the later term counts, then the later index.
public record Position(long term, long index) implements Comparable<Position> {
    @Override
    public int compareTo(Position other) {
        return term == other.term ? Long.compare(index, other.index) : Long.compare(term, other.term);
    }
}
