package network.mycelium.identity.provider.presence;

import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.identity.core.swim.message.Alive;

/// What members tell, read once for each word. Thread-safe.
final class MemberMetadataCache {
    private record Read(Alive word, MemberMetadata telling) {}

    private final Map<Long, Read> all = new ConcurrentHashMap<>();

    MemberMetadata of(Alive word) {
        return all.compute(
                        word.place(),
                        (place, before) -> before != null && before.word == word
                                ? before
                                : new Read(
                                        word, MemberMetadata.parse(word.report().orElseThrow())))
                .telling;
    }

    void retain(Collection<Long> places) {
        all.keySet().retainAll(places);
    }
}
