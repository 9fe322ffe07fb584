package network.mycelium.ipfs.core;

import java.util.Arrays;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;

/// Bytes with the name that follows from them. It knows whether somebody computed that name from these bytes, so that
/// nobody hashes them once more.
public final class Block {
    /// The largest that others take over bitswap.
    public static final int MAX = 2 << 20;

    private final Cid cid;
    private final byte[] data;
    private volatile boolean hashed;

    /// @param cid may be wrong: see [#isGenuine()]
    /// @param data not copied
    public Block(Cid cid, byte[] data) {
        this(cid, data, false);
    }

    private Block(Cid cid, byte[] data, boolean hashed) {
        this.cid = cid;
        this.data = data;
        this.hashed = hashed;
    }

    /// Named by its SHA-256.
    public static Block of(Multicodec codec, byte[] data) {
        return of(1, codec.code(), Multicodec.SHA2_256, 32, data);
    }

    /// Named by the hash of its bytes.
    ///
    /// @param version of the CID
    /// @param length of the digest, which may be cut
    public static Block of(int version, long codec, Multicodec algorithm, int length, byte[] data) {
        return of(version, codec, algorithm.code(), length, data);
    }

    /// The same for any function of [Hashes].
    public static Block of(int version, long codec, long function, int length, byte[] data) {
        return new Block(new Cid(version, codec, Hashes.digest(function, data, length)), data, true);
    }

    public Cid cid() {
        return cid;
    }

    /// Must not be changed.
    public byte[] data() {
        return data;
    }

    /// Whether the name is known to be that of these bytes.
    public boolean isHashed() {
        return hashed;
    }

    /// Whether the bytes are those that the name stands for.
    ///
    /// @throws IllegalArgumentException if the hash is none that is known here
    public boolean isGenuine() {
        if (!hashed) {
            Multihash hash = cid.hash();
            hashed = Hashes.digest(hash.code(), data, hash.digest().length).equals(hash);
        }
        return hashed;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Block that && cid.equals(that.cid) && Arrays.equals(data, that.data);
    }

    @Override
    public int hashCode() {
        return cid.hashCode();
    }

    @Override
    public String toString() {
        return "%s of %,d bytes".formatted(cid, data.length);
    }
}
