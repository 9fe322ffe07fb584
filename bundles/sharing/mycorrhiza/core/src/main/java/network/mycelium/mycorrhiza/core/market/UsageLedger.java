package network.mycelium.mycorrhiza.core.market;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.fairness.Consumption;
import network.mycelium.mycorrhiza.core.fairness.RecentUsage;
import network.mycelium.mycorrhiza.core.market.context.NodeContext;
import network.mycelium.mycorrhiza.core.market.context.Receipt;
import network.mycelium.mycorrhiza.core.market.context.ReceiptBook;
import network.mycelium.mycorrhiza.core.market.context.WireValues;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.mycorrhiza.market.MemberUsage;

/// The latest receipt of each pair of members, from which a broker computes fair shares.
final class UsageLedger {
    /// Above this limit, the pair whose receipt changed least recently is dropped.
    private static final int MAX_PAIRS = 50_000;

    private final NodeContext node;
    private final Map<PeerId, Map<Receipt.Pair, Receipt>> byMember = new HashMap<>();
    private final SequencedSet<Receipt.Pair> pairs = new LinkedHashSet<>();
    private final Map<PeerId, RecentUsage> sums = new HashMap<>();

    UsageLedger(NodeContext node) {
        this.node = node;
    }

    /// @return false if the sender has exceeded its rate, so that the receipt was dropped
    boolean merge(PeerId sender, Wire.SignedReceipt signed) {
        Receipt receipt = Receipt.read(signed);
        Receipt.Pair pair = receipt.pair();
        WireValues.require(pair.includes(sender), "The receipt is for other members.");
        Receipt known = receiptsOf(sender).get(pair);
        // A member can invent partners, so the pairs that it adds are limited.
        if (known == null ? receiptsOf(sender).size() >= ReceiptBook.MAX_PAIRS : !receipt.supersedes(known)) {
            return true;
        }
        if (!node.mayVerify(sender, 2)) {
            return false;
        }
        receipt.verifyBoth(node.ports.envelopes());
        for (PeerId member : List.of(pair.provider(), pair.requester())) {
            byMember.computeIfAbsent(member, _ -> new LinkedHashMap<>()).put(pair, receipt);
            sums.remove(member);
        }
        pairs.addLast(pair);
        if (pairs.size() > MAX_PAIRS) {
            forget(pairs.removeFirst());
        }
        return true;
    }

    private void forget(Receipt.Pair pair) {
        for (PeerId member : List.of(pair.provider(), pair.requester())) {
            byMember.computeIfPresent(member, (_, receipts) -> {
                receipts.remove(pair);
                return receipts.isEmpty() ? null : receipts;
            });
            sums.remove(member);
        }
    }

    /// The recent use of the live members that have any.
    Map<PeerId, RecentUsage> usage() {
        return usage(node.members().keySet().stream());
    }

    private Map<PeerId, RecentUsage> usage(Stream<PeerId> members) {
        Map<PeerId, RecentUsage> usage = new LinkedHashMap<>();
        members.filter(byMember::containsKey)
                .forEach(member -> usage.put(member, sums.computeIfAbsent(member, this::sum)));
        return usage;
    }

    List<MemberUsage> view() {
        Instant now = node.timers.instant();
        Map<PeerId, RecentUsage> usage =
                usage(Stream.concat(node.members().keySet().stream(), node.departedSince(Long.MIN_VALUE)));
        Consumption total =
                usage.values().stream().map(one -> one.at(now).used()).reduce(Consumption.NONE, Consumption::plus);
        return usage.keySet().stream()
                .map(member -> new MemberUsage(
                        member,
                        granted(member, pair -> isGift(member, pair)),
                        granted(member, pair -> pair.requester().equals(member)),
                        usage.get(member).at(now).used().dominantShareOf(total)))
                .toList();
    }

    private Duration granted(PeerId member, Predicate<Receipt.Pair> counts) {
        return Duration.ofMillis(receiptsOf(member).values().stream()
                .filter(receipt -> counts.test(receipt.pair()))
                .mapToLong(Receipt::granted)
                .reduce(0, (sum, millis) -> Math.min(WireValues.MAX_MILLIS, sum + millis)));
    }

    private RecentUsage sum(PeerId member) {
        Instant now = node.timers.instant();
        Consumption used = Consumption.NONE;
        Consumption given = Consumption.NONE;
        for (Receipt receipt : receiptsOf(member).values()) {
            if (isGift(member, receipt.pair())) {
                given = given.plus(receipt.recentAt(now));
            } else {
                used = used.plus(receipt.recentAt(now));
            }
        }
        return new RecentUsage(used, given, now);
    }

    private static boolean isGift(PeerId member, Receipt.Pair pair) {
        return !pair.requester().equals(member);
    }

    private Map<Receipt.Pair, Receipt> receiptsOf(PeerId member) {
        return byMember.getOrDefault(member, Map.of());
    }
}
