package network.mycelium.mycorrhiza.core.market;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Consumer;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.fairness.Consumption;
import network.mycelium.mycorrhiza.core.market.context.NodeContext;
import network.mycelium.mycorrhiza.core.market.context.Receipt;
import network.mycelium.mycorrhiza.core.market.context.ReceiptBook;
import network.mycelium.mycorrhiza.core.market.context.WireValues;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.mycorrhiza.market.Amounts;

/// The provider's side of metering. It countersigns receipts, and compares them with the use that it measured.
final class ReceiptAuditor {
    /// How long a requester may use its grants without a receipt.
    private static final Duration CREDIT = Duration.ofSeconds(25);

    /// A receipt counts slightly more than it states, so that differences between the two meters do not add up.
    private static final double TOLERANCE = 1.05;

    private static final double ROUNDING = 1e-10;

    /// A receipt with an earlier date would let the use decay too soon.
    private static final Duration MAX_CLOCK_DIFFERENCE = Duration.ofHours(6);

    private final NodeContext node;
    private final ReceiptBook book;
    private final Consumer<Receipt.Pair> countersigned;
    private final SequencedMap<PeerId, Debt> debts = new LinkedHashMap<>(16, 0.75f, true);

    private static final class Debt {
        private Consumption unsigned = Consumption.NONE;
        private Amounts mostHeld = Amounts.NONE;

        /// A receipt can overtake the renewal at which this node measures the same use.
        private Consumption signedAhead = Consumption.NONE;

        /// Until when a receipt for a grace period may arrive.
        private long awaitedUntil;

        Consumption credit() {
            return Consumption.of(mostHeld, CREDIT);
        }

        void add(Consumption used, Consumption signed) {
            Consumption owed = unsigned.plus(used);
            Consumption paid = signedAhead.plus(signed);
            unsigned = excess(owed, paid);
            signedAhead = least(excess(paid, owed), credit());
        }
    }

    ReceiptAuditor(NodeContext node, ReceiptBook book, Consumer<Receipt.Pair> countersigned) {
        this.node = node;
        this.book = book;
        this.countersigned = countersigned;
    }

    /// Notes the sum of a requester's grants, which determines its credit.
    void holds(PeerId requester, Amounts held) {
        Debt debt = debtOf(requester);
        debt.mostHeld = debt.mostHeld.plus(held.minus(debt.mostHeld));
    }

    void used(PeerId requester, Amounts amounts, long millis) {
        debtOf(requester).add(Consumption.of(amounts, Duration.ofMillis(millis)), Consumption.NONE);
    }

    private Debt debtOf(PeerId requester) {
        Debt debt = debts.computeIfAbsent(requester, _ -> new Debt());
        if (debts.size() > ReceiptBook.MAX_PAIRS) {
            debts.pollFirstEntry();
        }
        return debt;
    }

    /// The requester can sign for a grace period only after it has ended. One that is in debt gets no such delay.
    void awaitReceipt(PeerId requester) {
        Debt debt = debtOf(requester);
        if (covers(debt.credit(), debt.unsigned)) {
            debt.awaitedUntil = node.now() + CREDIT.toMillis();
        }
    }

    boolean exceedsCredit(PeerId requester) {
        Debt debt = debts.get(requester);
        return debt != null && node.now() >= debt.awaitedUntil && !covers(debt.credit(), debt.unsigned);
    }

    void writeOff(PeerId requester) {
        debts.remove(requester);
    }

    void onReceipt(PeerId requester, Wire.SignedReceipt signed) {
        Receipt receipt = Receipt.read(signed);
        var pair = new Receipt.Pair(node.self, requester);
        WireValues.require(receipt.pair().equals(pair), "The receipt is for other members.");
        Receipt last = book.latest(pair);
        if (receipt.sequence() > last.sequence()) {
            if (!node.mayVerify(requester, 2)) {
                return;
            }
            receipt.verifyRequester(node.ports.envelopes());
            Consumption added = checkedIncrease(last, receipt);
            book.add(receipt.countersigned(node.ports.envelopes()));
            Debt debt = debts.get(requester);
            if (debt != null) {
                debt.add(Consumption.NONE, added.times(TOLERANCE));
            }
            countersigned.accept(pair);
        }
        node.send(
                requester,
                NodeContext.message().setCountersigned(book.latest(pair).signed()));
    }

    private Consumption checkedIncrease(Receipt last, Receipt receipt) {
        WireValues.require(
                receipt.granted() >= last.granted()
                        && covers(receipt.total(), last.total())
                        && !receipt.signedAt().isBefore(last.signedAt()),
                "The receipt's totals are lower than those of the previous one.");
        WireValues.require(
                receipt.signedAt().isBefore(node.timers.instant().plus(MAX_CLOCK_DIFFERENCE)),
                "The receipt is dated more than 6 hours ahead. Check the clocks of both nodes.");
        Consumption earlier = last.recentAt(receipt.signedAt());
        WireValues.require(
                covers(receipt.recent(), earlier.times(1 - ROUNDING)), "The receipt understates the recent use.");
        // Only what enters both sums counts. They differ if this node has lost receipts, whose use has since decayed.
        Consumption added = least(excess(receipt.total(), last.total()), excess(receipt.recent(), earlier));
        boolean backdated = receipt.signedAt().isBefore(node.timers.instant().minus(MAX_CLOCK_DIFFERENCE));
        return backdated ? Consumption.NONE : added;
    }

    private static boolean covers(Consumption limit, Consumption use) {
        return excess(use, limit).equals(Consumption.NONE);
    }

    private static Consumption least(Consumption one, Consumption other) {
        return excess(one, excess(one, other));
    }

    private static Consumption excess(Consumption use, Consumption limit) {
        return new Consumption(
                Math.max(0, use.cpuSeconds() - limit.cpuSeconds()),
                Math.max(0, use.memoryByteSeconds() - limit.memoryByteSeconds()),
                Math.max(0, use.diskByteSeconds() - limit.diskByteSeconds()),
                Math.max(0, use.gpuSeconds() - limit.gpuSeconds()),
                Math.max(0, use.slotSeconds() - limit.slotSeconds()));
    }
}
