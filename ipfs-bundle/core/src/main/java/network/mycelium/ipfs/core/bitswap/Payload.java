package network.mycelium.ipfs.core.bitswap;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import network.mycelium.ipfs.core.Block;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.libp2p.multiformats.Varint;

/// A block as it is sent: without its digest, so that the receiver must compute it and cannot be deceived.
///
/// @param prefix version, codec, hash function and length of the digest as varints. Bitswap 1.0.0 has none: there all
///     is dag-pb and SHA-256
/// @param data not copied
public record Payload(byte[] prefix, byte[] data) {
    public static Payload of(Block block) {
        Cid cid = block.cid();
        var prefix = new ByteArrayOutputStream(8);
        Varint.write(cid.version(), prefix);
        Varint.write(cid.codec(), prefix);
        Varint.write(cid.hash().code(), prefix);
        Varint.write(cid.hash().digest().length, prefix);
        return new Payload(prefix.toByteArray(), block.data());
    }

    /// For peers that speak 1.0.0 only.
    public Payload withoutPrefix() {
        return new Payload(new byte[0], data);
    }

    /// The block with the name that its bytes have. This hashes them.
    ///
    /// @throws IllegalArgumentException if the prefix is none, or names a hash function that is not known here
    public Block block() {
        if (prefix.length == 0) {
            return Block.of(0, Multicodec.DAG_PB.code(), Multicodec.SHA2_256, 32, data);
        }
        ByteBuffer in = ByteBuffer.wrap(prefix);
        long version = Varint.read(in);
        long codec = Varint.read(in);
        long function = Varint.read(in);
        long length = Varint.read(in);
        if (version > 1 || length > Multihash.MAX_DIGEST || in.hasRemaining()) {
            throw new IllegalArgumentException("A block has an invalid CID prefix");
        }
        return Block.of((int) version, codec, function, (int) length, data);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Payload that && Arrays.equals(prefix, that.prefix) && Arrays.equals(data, that.data);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(prefix) + data.length;
    }
}
