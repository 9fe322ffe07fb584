package network.mycelium.ipfs.provider;

import java.util.List;
import java.util.stream.Stream;
import network.mycelium.component.state.DrainParticipant.Remaining;
import network.mycelium.ipfs.replication.PinStatus;
import network.mycelium.libp2p.PeerId;

/// The pins that would be unavailable without one member.
record SoleReplicas(List<PinStatus> pins) {
    /// A pin that no reachable member stores counts for its owner.
    static SoleReplicas of(PeerId member, List<PinStatus> all) {
        return new SoleReplicas(all.stream()
                .filter(pin -> pin.holders().isEmpty()
                        ? pin.owners().contains(member)
                        : pin.holders().equals(List.of(member)))
                .toList());
    }

    /// A drain waits for those that another node can fetch.
    List<Remaining> remaining() {
        return Stream.of(false, true)
                .flatMap(blocked -> described(pins.stream()
                                .filter(pin -> !pin.holders().isEmpty() && pin.canGrow() != blocked)
                                .toList())
                        .map(text -> new Remaining("ipfs", blocked, text)))
                .toList();
    }

    List<String> lines() {
        return described(pins).toList();
    }

    private static Stream<String> described(List<PinStatus> some) {
        return some.stream()
                .limit(1)
                .map(first -> "the pin %s, which no other reachable node stores (%s)%s"
                        .formatted(
                                first.root(),
                                first.reason(),
                                some.size() > 1
                                        ? ", and %d more; see `ipfs replicas`".formatted(some.size() - 1)
                                        : ""));
    }
}
