package network.mycelium.capsules.core.archive;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.ResultBody;
import network.mycelium.capsules.core.lineage.CapsuleLinks;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;

/// Who vouches for the root of an archive.
///
/// @param vouching the members that signed the root or a result that agrees with it; never empty
/// @param revoked signers in the archive that were revoked since. They are not counted
/// @param unknown signers of other capsules whose membership the archive does not prove
/// @param required how many runners the job asked for; 1 unless the root is a result
public record Verdict(List<PeerId> vouching, List<PeerId> revoked, List<PeerId> unknown, int required) {
    /// Judges the signers of an archive.
    ///
    /// @param network the id that the verifier trusts; empty for none
    /// @throws CapsuleException OTHER_NETWORK; REVOKED or NOT_A_MEMBER if no member vouches for the root
    public static Verdict of(Archive archive, String network, Function<PeerId, Capsules.Standing> standing)
            throws CapsuleException {
        Capsule root = archive.root();
        Map<PeerId, Capsules.Standing> signers = new LinkedHashMap<>();
        Set<PeerId> vouching = new LinkedHashSet<>();
        Map<Cid, Integer> runners = new HashMap<>();
        List<Capsule> evidence = new ArrayList<>(List.of(root));
        for (Capsule capsule : archive.capsules()) {
            CapsuleLinks.checkNetwork(capsule, network);
            boolean member = signers.computeIfAbsent(capsule.signer(), standing) == Capsules.Standing.MEMBER;
            if (member && (capsule.equals(root) || CapsuleLinks.agree(root, capsule))) {
                vouching.add(capsule.signer());
                evidence.add(capsule);
            }
            capsule.body(JobBody.class).ifPresent(job -> runners.put(capsule.id(), job.verify()));
        }
        if (vouching.isEmpty()) {
            throw CapsuleLinks.refusal(root, signers.get(root.signer()));
        }
        // Anybody can copy a member's outcome into a root of their own, whose job asks for fewer runners.
        int required = (vouching.contains(root.signer()) ? Stream.of(root) : evidence.stream())
                .flatMap(capsule -> capsule.body(ResultBody.class).stream())
                .mapToInt(result -> runners.get(result.job()))
                .max()
                .orElse(1);
        return new Verdict(
                List.copyOf(vouching),
                with(signers, Capsules.Standing.REVOKED),
                with(signers, Capsules.Standing.UNKNOWN),
                required);
    }

    private static List<PeerId> with(Map<PeerId, Capsules.Standing> signers, Capsules.Standing standing) {
        return signers.keySet().stream()
                .filter(signer -> signers.get(signer) == standing)
                .toList();
    }
}
