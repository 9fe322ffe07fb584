package network.mycelium.bft.core.ledger;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mycelium.bft.core.chain.Application;
import network.mycelium.bft.core.chain.State;
import network.mycelium.bft.core.vote.Signatures;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.identity.core.wire.Key;

/// Requests that wait to be ordered, and the ledger that they are for. Each author has places of its own, and its turn.
/// One thread at a time.
public final class RequestPool implements Application {
    /// Of one author.
    static final int MAX_OF_AUTHOR = 64;
    /// Of all authors together.
    static final int MAX_BYTES = 8 << 20;

    private record Waiting(Request request, byte[] bytes) {}

    private final Validators validators;
    private final Signatures signatures;
    private final Map<Key, TreeMap<Long, Waiting>> waiting = new LinkedHashMap<>();
    private long bytes;

    public RequestPool(Validators validators, Signatures signatures) {
        this.validators = validators;
        this.signatures = signatures;
    }

    /// Takes a request whose signature is known to be right.
    ///
    /// @param state the last final one
    /// @return whether it waits now; if not, its author is to send it again later
    public boolean add(Request request, State state) {
        byte[] encoded = RequestCodec.encode(request);
        TreeMap<Long, Waiting> own = waiting.computeIfAbsent(request.author(), author -> new TreeMap<>());
        boolean known = own.containsKey(request.number());
        boolean fits = own.size() < MAX_OF_AUTHOR && bytes + encoded.length <= MAX_BYTES;
        if (!known && fits && request.number() > ((Ledger) state).last(request.author())) {
            own.put(request.number(), new Waiting(request, encoded));
            bytes += encoded.length;
            known = true;
        }
        if (own.isEmpty()) {
            waiting.remove(request.author());
        }
        return known;
    }

    @Override
    public State load(byte[] saved) {
        return Ledger.load(saved, validators, signatures);
    }

    /// Forgets what was ordered meanwhile.
    ///
    /// @param state the last final one
    public void decided(State state) {
        for (Iterator<Map.Entry<Key, TreeMap<Long, Waiting>>> all =
                        waiting.entrySet().iterator();
                all.hasNext(); ) {
            Map.Entry<Key, TreeMap<Long, Waiting>> one = all.next();
            Map<Long, Waiting> old = one.getValue().headMap(((Ledger) state).last(one.getKey()), true);
            old.values().forEach(done -> bytes -= done.bytes().length);
            old.clear();
            if (one.getValue().isEmpty()) {
                all.remove();
            }
        }
    }

    @Override
    public boolean waits(State state) {
        return waiting.entrySet().stream()
                .anyMatch(one -> one.getValue().lastKey() > ((Ledger) state).last(one.getKey()));
    }

    @Override
    public byte[] payload(State state, int maxBytes) {
        List<Request> chosen = new ArrayList<>();
        long size = 0;
        for (Key author : List.copyOf(waiting.keySet())) {
            TreeMap<Long, Waiting> own = waiting.get(author);
            for (Waiting next :
                    own.tailMap(((Ledger) state).last(author), false).values()) {
                // With its length before it.
                size += next.bytes().length + 8L;
                if (size > maxBytes) {
                    return RequestCodec.payload(chosen);
                }
                chosen.add(next.request());
            }
            // An author who was just served comes last in the next block.
            waiting.remove(author);
            waiting.put(author, own);
        }
        return RequestCodec.payload(chosen);
    }
}
