package network.mycelium.mycorrhiza.core.market;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.fairness.Consumption;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.mycorrhiza.market.Amounts;

/// The provider's side of metering. It countersigns receipts, and compares them with the use that it measured.
final class ReceiptAuditor {
    /// How long a requester may use its grants without a receipt.
    private static final Duration CREDIT = Duration.ofSeconds(25);

    /// A receipt counts slightly more than it states, so that differences between the two meters do not add up.
    private static final double TOLERANCE = 1.05;

    /// A receipt with an earlier date would let the use decay too soon.
    private static final Duration MAX_CLOCK_DIFFERENCE = Duration.ofHours(6);

    private final NodeContext node;
    private final ReceiptBook book;
    private final Consumer<Receipt.Pair> countersigned;
    private final Map<PeerId, Debt> debts = new HashMap<>();

    private static final class Debt {
        private Consumption unsigned = Consumption.NONE;
        private Amounts mostHeld = Amounts.NONE;
    }

    ReceiptAuditor(NodeContext node, ReceiptBook book, Consumer<Receipt.Pair> countersigned) {
        this.node = node;
        this.book = book;
        this.countersigned = countersigned;
    }

    /// Notes the sum of a requester's grants, which determines its credit.
    void holds(PeerId requester, Amounts held) {
        Debt debt = debts.computeIfAbsent(requester, _ -> new Debt());
        debt.mostHeld = debt.mostHeld.plus(held.minus(debt.mostHeld));
    }

    void used(PeerId requester, Amounts amounts, long millis) {
        Debt debt = debts.computeIfAbsent(requester, _ -> new Debt());
        debt.unsigned = debt.unsigned.plus(Consumption.of(amounts, Duration.ofMillis(millis)));
    }

    boolean exceedsCredit(PeerId requester) {
        Debt debt = debts.get(requester);
        return debt != null && !covers(Consumption.of(debt.mostHeld, CREDIT), debt.unsigned);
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
            Debt debt = debts.get(requester);
            if (debt != null) {
                debt.unsigned = excess(debt.unsigned, added.times(TOLERANCE));
            }
            book.add(receipt.countersigned(node.ports.envelopes()));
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
        // Only what enters the recent use counts, since that orders the line.
        Consumption added = excess(receipt.total(), last.total());
        Consumption recent = last.recentAt(receipt.signedAt()).plus(added);
        WireValues.require(
                covers(receipt.recent(), recent.times(0.999_999)), "The receipt understates the recent use.");
        boolean backdated = receipt.signedAt().isBefore(node.timers.instant().minus(MAX_CLOCK_DIFFERENCE));
        return backdated ? Consumption.NONE : added;
    }

    private static boolean covers(Consumption limit, Consumption use) {
        return excess(use, limit).equals(Consumption.NONE);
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
