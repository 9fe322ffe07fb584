package network.mycelium.ipfs.swarm;

import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multibase;
import network.mycelium.libp2p.multiformats.Multicodec;

/// What an operator made public: the content under a root, or the record of an IPNS name.
sealed interface Publication {
    /// `/ipfs/CID` or `/ipns/NAME`.
    String path();

    /// Whether both mean the same, whatever the version of their CIDs.
    boolean matches(Publication other);

    /// Reads a CID, `/ipfs/CID` or `/ipns/NAME`.
    ///
    /// @throws IllegalArgumentException if it is none of these
    static Publication parse(String text) {
        String bare = text.replaceFirst("^(/ip[fn]s/|ip[fn]s://)", "").replaceFirst("/$", "");
        try {
            if (text.startsWith("/ipns/") || text.startsWith("ipns://")) {
                return new Name(PeerId.parse(bare));
            }
            Cid cid = Cid.parse(bare);
            return cid.codec() == Multicodec.LIBP2P_KEY.code() ? new Name(new PeerId(cid.hash())) : new Root(cid);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "expected a CID or /ipns/KEY, not \"%s\". `ipfs stat PATH` shows the CID of a path."
                            .formatted(text),
                    e);
        }
    }

    record Root(Cid cid) implements Publication {
        @Override
        public String path() {
            return "/ipfs/" + cid;
        }

        @Override
        public boolean matches(Publication other) {
            return other instanceof Root(Cid that) && cid.hash().equals(that.hash());
        }
    }

    record Name(PeerId id) implements Publication {
        @Override
        public String path() {
            return "/ipns/"
                    + Multibase.BASE36.encode(
                            Cid.of(Multicodec.LIBP2P_KEY, id.hash()).bytes());
        }

        @Override
        public boolean matches(Publication other) {
            return equals(other);
        }
    }
}
