package network.mycelium.itests.soak;

import java.util.List;

/// One ordinary event.
///
/// @param host where it happens, if its kind has a host
/// @param choice selects the service, component or peer that it concerns; not negative
record Event(Kind kind, int host, int choice) {
    <T> T choose(List<T> candidates) {
        return candidates.get(choice % candidates.size());
    }

    @Override
    public String toString() {
        return kind.hasHost() ? "%s on host %d".formatted(kind, host) : kind.toString();
    }
}
