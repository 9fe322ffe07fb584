package network.mycelium.mycorrhiza.core.market.context;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.support.protobuf.StrictParser;

/// The latest receipts that this node signed together with another member. They survive a restart.
public final class ReceiptBook {
    public static final String PREFIX = "receipt/";

    /// Enough to be both provider and requester for each of 1,000 members.
    public static final int MAX_PAIRS = 2 * WireValues.MAX_LIST;

    private static final StrictParser<Wire.SignedReceipt> STORED =
            new StrictParser<>(Wire.SignedReceipt.getDescriptor(), Wire.SignedReceipt.parser());

    private final MarketPorts.Store store;
    private final Map<Receipt.Pair, Receipt> receipts = new LinkedHashMap<>();

    public ReceiptBook(MarketPorts.Store store) {
        this.store = store;
    }

    public void restore(byte[] stored) {
        Receipt receipt = Receipt.read(STORED.parse(stored));
        receipts.put(receipt.pair(), receipt);
    }

    public Receipt latest(Receipt.Pair pair) {
        Receipt receipt = receipts.get(pair);
        return receipt == null ? Receipt.none(pair) : receipt;
    }

    public Set<Receipt.Pair> pairs() {
        return receipts.keySet();
    }

    public void add(Receipt receipt) {
        Receipt.Pair pair = receipt.pair();
        if (receipt.supersedes(latest(pair))) {
            receipts.put(pair, receipt);
            store.put(key(pair), receipt.signed().toByteArray());
        }
        if (receipts.size() > MAX_PAIRS) {
            Receipt oldest = receipts.values().stream()
                    .filter(other -> !other.pair().equals(pair))
                    .min(Comparator.comparing(Receipt::signedAt))
                    .orElseThrow();
            receipts.remove(oldest.pair());
            store.remove(key(oldest.pair()));
        }
    }

    private static String key(Receipt.Pair pair) {
        return PREFIX + pair.provider() + "/" + pair.requester();
    }
}
