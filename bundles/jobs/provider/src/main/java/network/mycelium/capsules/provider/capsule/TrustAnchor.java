package network.mycelium.capsules.provider.capsule;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.CapsuleException.Reason;
import network.mycelium.capsules.Capsules.Standing;
import network.mycelium.capsules.core.archive.Archive;
import network.mycelium.files.Sha256;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Member;
import network.mycelium.identity.Network;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;

/// The signers that the verifier of an archive trusts: the members of one network, or single keys.
final class TrustAnchor {
    private final Signers local;
    private final Optional<Network> network;
    private final Set<PeerId> keys;
    private final Map<PeerId, Member> members = new HashMap<>();

    private TrustAnchor(Signers local, Optional<Network> network, List<Member> proven, Set<PeerId> keys) {
        this.local = local;
        this.network = network;
        this.keys = keys;
        proven.forEach(member -> member.keys().forEach(key -> members.put(key, member)));
    }

    /// An archive carries its own genesis document, which proves nothing until it matches one that the user trusts.
    ///
    /// @param genesis empty to trust this node's network
    /// @param keys the signers to trust in an archive without a network; empty for this node
    static TrustAnchor of(Archive archive, Signers local, Optional<byte[]> genesis, Set<PeerId> keys)
            throws CapsuleException, IdentityException {
        if (archive.membership().length == 0) {
            if (genesis.isPresent()) {
                throw new CapsuleException(
                        Reason.OTHER_NETWORK,
                        "The archive was exported without a network. Name its signer with --signer.");
            }
            return new TrustAnchor(local, Optional.empty(), List.of(), keys.isEmpty() ? Set.of(local.self()) : keys);
        }
        String expected = genesis.map(Sha256::of).orElseGet(local::network);
        if (expected.isEmpty() || !keys.isEmpty()) {
            throw new CapsuleException(
                    Reason.OTHER_NETWORK,
                    "The archive belongs to a network. Name that network's genesis document with --genesis"
                            + (keys.isEmpty() ? "." : ", and omit --signer."));
        }
        NetworkIdentity.ProvenMembers proven = local.identity().verifyMembers(archive.membership());
        if (!proven.network().id().equals(expected)) {
            throw new CapsuleException(
                    Reason.OTHER_NETWORK,
                    "The archive belongs to another network, whose id is %s.%s"
                            .formatted(
                                    proven.network().id(),
                                    genesis.isPresent()
                                            ? " Check that --genesis names a file that `network genesis` wrote there."
                                            : " Name its genesis document with --genesis."));
        }
        return new TrustAnchor(local, Optional.of(proven.network()), proven.members(), Set.of());
    }

    Optional<Network> network() {
        return network;
    }

    String networkId() {
        return network.map(Network::id).orElse("");
    }

    Standing standing(PeerId signer) {
        if (network.isEmpty()) {
            return keys.contains(signer) ? Standing.MEMBER : Standing.UNKNOWN;
        }
        // A member knows of revocations that are later than the archive.
        if (isOwnNetwork() && local.standing(signer) == Standing.REVOKED) {
            return Standing.REVOKED;
        }
        return Signers.standing(signer, Optional.ofNullable(members.get(signer)));
    }

    private boolean isOwnNetwork() {
        return networkId().equals(local.network());
    }

    String name(PeerId signer) {
        return members.containsKey(signer) ? members.get(signer).name() : signer.toString();
    }
}
