package network.mycelium.ipfs.replication.wire;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.ipfs.replication.list.Page;
import network.mycelium.ipfs.replication.list.Version;
import network.mycelium.ipfs.replication.proto.ReplicasProto;
import network.mycelium.ipfs.replication.wire.Answer.Outcome;
import network.mycelium.ipfs.replication.wire.Request.Challenge;
import network.mycelium.ipfs.replication.wire.Request.Have;
import network.mycelium.ipfs.replication.wire.Request.Keep;
import network.mycelium.ipfs.replication.wire.Request.Leave;
import network.mycelium.ipfs.replication.wire.Request.Sum;
import network.mycelium.ipfs.replication.wire.Request.Tell;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.support.protobuf.StrictParser;

/// Maps requests and responses to the generated messages of `replicas.proto`, and validates them.
final class RpcCodec {
    private static final StrictParser<ReplicasProto.Request> REQUESTS = new StrictParser<>(
                    ReplicasProto.Request.getDescriptor(), ReplicasProto.Request.parser())
            .limit(ReplicasProto.Versions.getDescriptor(), "owners", Request.MAX_OWNERS)
            .limit(ReplicasProto.Owner.getDescriptor(), "pages", Page.SPACE + 1)
            .limit(ReplicasProto.Roots.getDescriptor(), "roots", Request.MAX_ROOTS);
    private static final StrictParser<ReplicasProto.Answer> ANSWERS = new StrictParser<>(
                    ReplicasProto.Answer.getDescriptor(), ReplicasProto.Answer.parser())
            .limit(ReplicasProto.Answer.getDescriptor(), "sums", Request.MAX_OWNERS);

    private RpcCodec() {}

    static byte[] encode(Request request) {
        var out = ReplicasProto.Request.newBuilder();
        var message = switch (request) {
            case Sum(long value) -> out.setSum(ReplicasProto.Sum.newBuilder().setValue(value));
            case Have(var owners) -> out.setHave(versionsMessage(owners));
            case Tell(var envelopes) -> out.setTell(pagesMessage(envelopes));
            case Keep(var roots) -> out.setKeep(rootsMessage(roots));
            case Leave(var roots) -> out.setLeave(rootsMessage(roots));
            case Challenge(Cid root, Cid block, byte[] nonce) ->
                out.setChallenge(ReplicasProto.Challenge.newBuilder()
                        .setRoot(ByteString.copyFrom(root.bytes()))
                        .setBlock(ByteString.copyFrom(block.bytes()))
                        .setNonce(ByteString.copyFrom(nonce)));
        };
        return message.build().toByteArray();
    }

    static byte[] encode(Answer answer) {
        var out = ReplicasProto.Answer.newBuilder();
        answer.sums()
                .forEach((owner, sum) -> out.addSums(
                        ReplicasProto.Sum.newBuilder().setValue(sum).setOwner(ByteString.copyFrom(owner.bytes()))));
        if (!answer.pages().isEmpty()) {
            out.setPages(pagesMessage(answer.pages()));
        }
        byte[] outcomes = new byte[answer.outcomes().size()];
        for (int i = 0; i < outcomes.length; i++) {
            outcomes[i] = (byte) answer.outcomes().get(i).ordinal();
        }
        return out.setOutcomes(ByteString.copyFrom(outcomes))
                .setProof(ByteString.copyFrom(answer.proof()))
                .build()
                .toByteArray();
    }

    private static ReplicasProto.Versions versionsMessage(Map<PeerId, Map<Integer, Version>> owners) {
        var out = ReplicasProto.Versions.newBuilder();
        owners.forEach((peer, pages) -> {
            var owner = ReplicasProto.Owner.newBuilder().setPeer(ByteString.copyFrom(peer.bytes()));
            pages.forEach((number, version) -> owner.addPages(ReplicasProto.Version.newBuilder()
                    .setNumber(number)
                    .setSequence(version.sequence())
                    .setHash(version.hash())));
            out.addOwners(owner);
        });
        return out.build();
    }

    private static ReplicasProto.Pages pagesMessage(List<byte[]> envelopes) {
        var out = ReplicasProto.Pages.newBuilder();
        envelopes.forEach(envelope -> out.addEnvelopes(ByteString.copyFrom(envelope)));
        return out.build();
    }

    private static ReplicasProto.Roots rootsMessage(List<Cid> roots) {
        var out = ReplicasProto.Roots.newBuilder();
        roots.forEach(root -> out.addRoots(ByteString.copyFrom(root.bytes())));
        return out.build();
    }

    static Request request(byte[] bytes) {
        var in = REQUESTS.parse(bytes);
        return switch (in.getRequestCase()) {
            case SUM -> new Sum(in.getSum().getValue());
            case HAVE -> have(in.getHave());
            case TELL -> new Tell(envelopes(in.getTell()));
            case KEEP -> new Keep(roots(in.getKeep()));
            case LEAVE -> new Leave(roots(in.getLeave()));
            case CHALLENGE -> challenge(in.getChallenge());
            case REQUEST_NOT_SET -> throw new IllegalArgumentException("The replication request has no known kind");
        };
    }

    static Answer answer(byte[] bytes) {
        var in = ANSWERS.parse(bytes);
        Map<PeerId, Long> sums = new LinkedHashMap<>();
        in.getSumsList().forEach(sum -> putOnce(sums, peer(sum.getOwner()), sum.getValue(), "Owner"));
        return new Answer(
                sums,
                envelopes(in.getPages()),
                outcomes(in.getOutcomes()),
                in.getProof().toByteArray());
    }

    private static Have have(ReplicasProto.Versions in) {
        Map<PeerId, Map<Integer, Version>> owners = new LinkedHashMap<>();
        for (var owner : in.getOwnersList()) {
            Map<Integer, Version> pages = new LinkedHashMap<>();
            for (var page : owner.getPagesList()) {
                var version = new Version(PageCodec.bounded(page.getSequence(), Page.MAX_SEQUENCE), page.getHash());
                putOnce(pages, (int) PageCodec.bounded(page.getNumber(), Page.SPACE), version, "Page");
            }
            putOnce(owners, peer(owner.getPeer()), pages, "Owner");
        }
        return new Have(owners);
    }

    private static Challenge challenge(ReplicasProto.Challenge in) {
        if (in.getNonce().size() != Request.NONCE) {
            throw new IllegalArgumentException("A challenge requires a nonce of %d bytes".formatted(Request.NONCE));
        }
        return new Challenge(
                cid(in.getRoot()), cid(in.getBlock()), in.getNonce().toByteArray());
    }

    private static List<Outcome> outcomes(ByteString codes) {
        if (codes.size() > Request.MAX_ROOTS) {
            throw new IllegalArgumentException("The response has more than %d outcomes".formatted(Request.MAX_ROOTS));
        }
        List<Outcome> outcomes = new ArrayList<>();
        for (byte code : codes.toByteArray()) {
            if (code < 0 || code >= Outcome.values().length) {
                throw new IllegalArgumentException("Unknown outcome " + code);
            }
            outcomes.add(Outcome.values()[code]);
        }
        return outcomes;
    }

    private static List<byte[]> envelopes(ReplicasProto.Pages in) {
        return in.getEnvelopesList().stream().map(ByteString::toByteArray).toList();
    }

    private static List<Cid> roots(ReplicasProto.Roots in) {
        return in.getRootsList().stream().map(RpcCodec::cid).toList();
    }

    private static Cid cid(ByteString bytes) {
        return PageCodec.cid(bytes.toByteArray());
    }

    private static PeerId peer(ByteString bytes) {
        return PeerId.parse(bytes.toByteArray());
    }

    private static <K, V> void putOnce(Map<K, V> map, K key, V value, String what) {
        if (map.put(key, value) != null) {
            throw new IllegalArgumentException("%s %s occurs twice".formatted(what, key));
        }
    }
}
