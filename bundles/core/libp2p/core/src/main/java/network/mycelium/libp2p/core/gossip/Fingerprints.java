package network.mycelium.libp2p.core.gossip;

/// A set of numbers other than zero in 16 to 32 bytes each, which only grows.
final class Fingerprints {
    private long[] places = new long[64];
    private int size;

    int size() {
        return size;
    }

    boolean contains(long number) {
        return places[place(places, number)] != 0;
    }

    void add(long number) {
        if (2 * size >= places.length) {
            long[] more = new long[2 * places.length];
            for (long each : places) {
                if (each != 0) {
                    more[place(more, each)] = each;
                }
            }
            places = more;
        }
        int place = place(places, number);
        if (places[place] == 0) {
            places[place] = number;
            size++;
        }
    }

    /// Where it is, or would be.
    private static int place(long[] places, long number) {
        int place = (int) (number >>> 32) & places.length - 1;
        while (places[place] != 0 && places[place] != number) {
            place = place + 1 & places.length - 1;
        }
        return place;
    }
}
