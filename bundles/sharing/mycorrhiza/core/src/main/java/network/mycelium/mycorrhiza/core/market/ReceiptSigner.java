package network.mycelium.mycorrhiza.core.market;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Predicate;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.fairness.Consumption;
import network.mycelium.mycorrhiza.core.market.context.NodeContext;
import network.mycelium.mycorrhiza.core.market.context.Receipt;
import network.mycelium.mycorrhiza.core.market.context.ReceiptBook;
import network.mycelium.mycorrhiza.core.market.context.Timers;
import network.mycelium.mycorrhiza.core.market.context.WireValues;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.mycorrhiza.market.Amounts;

/// The requester's side of metering. It signs the use that this node measured, so a provider cannot overstate it. At
/// most one receipt per provider awaits its countersignature.
final class ReceiptSigner {
    /// Short jobs share a receipt, which limits the signatures and writes.
    private static final long MIN_INTERVAL = 1_000;

    private static final int MAX_SENDS = 5;

    /// A proposal that is dated further ahead was signed with a wrong clock, and its provider has refused it.
    private static final Duration MISDATED = Duration.ofHours(12);

    private final NodeContext node;
    private final ReceiptBook book;
    private final SequencedMap<PeerId, Account> accounts = new LinkedHashMap<>(16, 0.75f, true);

    private record Use(Consumption consumption, long millis) {
        static final Use NONE = new Use(Consumption.NONE, 0);

        Use plus(Use other) {
            return new Use(consumption.plus(other.consumption), millis + other.millis);
        }
    }

    private final class Account {
        private final Receipt.Pair pair;
        private final Timers.Timer timer = node.timers.timer(this::send);
        private Use unsigned = Use.NONE;
        private Use proposed = Use.NONE;
        private Receipt proposal;
        private long nextSend;
        private int sends;

        Account(PeerId provider) {
            this.pair = new Receipt.Pair(provider, node.self);
        }

        void send() {
            if (proposal != null
                    && proposal.signedAt().isAfter(node.timers.instant().plus(MISDATED))) {
                unsigned = unsigned.plus(proposed);
                proposal = null;
            }
            if (proposal == null) {
                proposed = unsigned;
                unsigned = Use.NONE;
                proposal = book.latest(pair)
                        .next(proposed.consumption(), proposed.millis(), node.timers.instant(), node.ports.envelopes());
            }
            node.send(pair.provider(), NodeContext.message().setReceipt(proposal.signed()));
            nextSend = node.now() + MIN_INTERVAL;
            if (++sends < MAX_SENDS) {
                timer.after(NodeContext.RETRY * sends);
            }
        }

        void schedule() {
            sends = 0;
            if (unsigned.millis() > 0) {
                timer.noLaterThan(nextSend);
            }
        }
    }

    ReceiptSigner(NodeContext node, ReceiptBook book) {
        this.node = node;
        this.book = book;
    }

    void used(PeerId provider, Amounts amounts, long millis) {
        if (millis == 0) {
            return;
        }
        Account account = accounts.computeIfAbsent(provider, Account::new);
        if (accounts.size() > WireValues.MAX_LIST) {
            accounts.pollFirstEntry().getValue().timer.cancel();
        }
        account.unsigned = account.unsigned.plus(new Use(Consumption.of(amounts, Duration.ofMillis(millis)), millis));
        account.schedule();
    }

    /// Repeats the receipts that these providers have not answered, because they may be reachable again.
    void retry(Predicate<PeerId> providers) {
        for (Account account : accounts.values()) {
            if (account.sends >= MAX_SENDS && providers.test(account.pair.provider())) {
                account.sends = 0;
                account.timer.soon();
            }
        }
    }

    /// Sends the remaining use at once, because the node stops.
    void flush() {
        accounts.values().stream()
                .filter(account -> account.unsigned.millis() > 0)
                .forEach(Account::send);
    }

    void onCountersigned(PeerId provider, Wire.SignedReceipt signed) {
        Receipt receipt = Receipt.read(signed);
        WireValues.require(
                receipt.pair().equals(new Receipt.Pair(provider, node.self)), "The receipt is for other members.");
        Account account = accounts.get(provider);
        if (account == null
                || account.proposal == null
                || receipt.sequence() < account.proposal.sequence()
                || !node.mayVerify(provider, 2)) {
            return;
        }
        receipt.verifyBoth(node.ports.envelopes());
        if (!signed.getBody().equals(account.proposal.signed().getBody())) {
            // This node lost its latest receipt in a crash. It continues from the provider's copy.
            account.unsigned = account.unsigned.plus(account.proposed);
        }
        book.add(receipt);
        account.proposal = null;
        account.timer.cancel();
        account.schedule();
    }
}
