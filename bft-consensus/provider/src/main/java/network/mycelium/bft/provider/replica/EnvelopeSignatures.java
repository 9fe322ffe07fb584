package network.mycelium.bft.provider.replica;

import java.util.List;
import java.util.stream.IntStream;
import network.mycelium.bft.core.vote.Signatures;
import network.mycelium.identity.core.wire.NodeSignatures;
import network.mycelium.libp2p.Envelopes;

/// Votes and requests signed by the node's key. Thread-safe.
public record EnvelopeSignatures(NodeSignatures node) implements Signatures {
    public EnvelopeSignatures(Envelopes envelopes) {
        this(new NodeSignatures(envelopes));
    }

    @Override
    public byte[] sign(byte[] message) {
        return node.sign(message);
    }

    private boolean verify(Signed signed) {
        return node.verify(signed.key(), signed.message(), signed.signature());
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
