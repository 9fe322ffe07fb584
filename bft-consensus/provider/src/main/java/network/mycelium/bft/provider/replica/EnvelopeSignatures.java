package network.mycelium.bft.provider.replica;

import java.util.List;
import java.util.stream.IntStream;
import network.mycelium.bft.core.vote.Signatures;
import network.mycelium.identity.core.wire.NodeSignatures;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.core.signing.SignatureCache;

/// Votes and requests signed by the node's key. Thread-safe.
public final class EnvelopeSignatures implements Signatures {
    /// A validator sees a request when it arrives, and again in a block.
    private static final int REMEMBERED = 2_048;

    private final NodeSignatures node;
    private final SignatureCache verified = new SignatureCache(REMEMBERED);

    public EnvelopeSignatures(Envelopes envelopes) {
        this.node = new NodeSignatures(envelopes);
    }

    @Override
    public byte[] sign(byte[] message) {
        return node.sign(message);
    }

    private boolean verify(Signed signed) {
        return verified.verify(
                signed.key().message(),
                signed.message(),
                signed.signature(),
                () -> node.verify(signed.key(), signed.message(), signed.signature()));
    }

    @Override
    public boolean verify(List<Signed> batch) {
        return batch.stream().allMatch(this::verify);
    }

    /// Each once: halving the batch would gain nothing where signatures are verified one by one.
    @Override
    public List<Integer> wrong(List<Signed> batch) {
        return IntStream.range(0, batch.size())
                .filter(i -> !verify(batch.get(i)))
                .boxed()
                .toList();
    }
}
