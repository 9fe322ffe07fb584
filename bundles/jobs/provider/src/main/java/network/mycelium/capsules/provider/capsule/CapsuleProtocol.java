package network.mycelium.capsules.provider.capsule;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.core.format.CapsuleCodec;
import network.mycelium.capsules.core.lineage.CapsuleLinks;
import network.mycelium.capsules.core.sync.wire.SyncRequest;
import network.mycelium.capsules.core.sync.wire.SyncResponse;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.support.protobuf.StrictParser;
import network.mycelium.wire.MessageCodec;
import network.mycelium.wire.RequestResponse;
import network.mycelium.wire.RequestServer;

/// Both sides of `/mycelium/capsules/1`, which `sync.proto` describes.
final class CapsuleProtocol {
    static final String ID = "/mycelium/capsules/1";
    static final int PAGE = 1024;

    private static final int MAX_REQUEST = 64 << 10;
    private static final int RESPONSE_CAPSULE_BYTES = 1 << 20;
    private static final int MAX_RESPONSE = RESPONSE_CAPSULE_BYTES + Capsule.MAX_BYTES + (64 << 10);
    private static final int STREAMS_PER_PEER = 32;

    private final Host host;
    private final CapsuleStore store;
    private final Signers signers;
    private final RequestResponse<SyncRequest, SyncResponse> rpc;

    /// A part of a peer's list.
    ///
    /// @param position after its last id
    record Page(List<Cid> ids, long position) {}

    CapsuleProtocol(Host host, CapsuleStore store, Signers signers) {
        this.host = host;
        this.store = store;
        this.signers = signers;
        var requests = new StrictParser<>(SyncRequest.getDescriptor(), SyncRequest.parser())
                .limit(SyncRequest.getDescriptor(), "wanted", PAGE);
        var responses = new StrictParser<>(SyncResponse.getDescriptor(), SyncResponse.parser())
                .limit(SyncResponse.getDescriptor(), "capsules", PAGE)
                .limit(SyncResponse.getDescriptor(), "digests", PAGE);
        rpc = new RequestResponse<>(
                ID,
                Duration.ofSeconds(30),
                new MessageCodec<>(MAX_REQUEST, SyncRequest::toByteArray, requests::parse),
                new MessageCodec<>(MAX_RESPONSE, SyncResponse::toByteArray, responses::parse));
    }

    private static ByteString digest(Cid id) {
        return ByteString.copyFrom(id.hash().digest());
    }

    private static List<Cid> ids(List<ByteString> digests) {
        if (digests.stream().anyMatch(digest -> digest.size() != 32)) {
            throw new IllegalArgumentException("A digest does not have 32 bytes");
        }
        return digests.stream()
                .map(digest -> CapsuleCodec.idOfDigest(digest.toByteArray()))
                .toList();
    }

    /// Downloads the capsules that a peer has, in the given order. Their bytes match their ids, but are unverified.
    Map<Cid, byte[]> download(PeerId peer, List<Cid> ids) throws IOException {
        List<Cid> wanted = ids.subList(0, Math.min(PAGE, ids.size()));
        var request = SyncRequest.newBuilder();
        wanted.forEach(id -> request.addWanted(digest(id)));
        Map<Cid, byte[]> received = new LinkedHashMap<>();
        for (ByteString capsule : rpc.call(host, peer, request.build()).getCapsulesList()) {
            byte[] bytes = capsule.toByteArray();
            received.put(CapsuleCodec.idOf(bytes), bytes);
        }
        if (!new HashSet<>(wanted).containsAll(received.keySet())) {
            throw new IOException(peer + " sent a capsule that was not requested");
        }
        return received;
    }

    Page list(PeerId peer, CapsuleStore.Cursor after, boolean announce) throws IOException {
        var request = SyncRequest.newBuilder().setPosition(after.position()).setAnnounce(announce);
        after.last().ifPresent(last -> request.setLast(digest(last)));
        SyncResponse response = rpc.call(host, peer, request.build());
        try {
            return new Page(ids(response.getDigestsList()), response.getPosition());
        } catch (IllegalArgumentException e) {
            throw new IOException("Invalid list from %s: %s".formatted(peer, e.getMessage()), e);
        }
    }

    /// @param announced receives each peer that has something new; it does not block
    RequestServer<SyncRequest, SyncResponse> server(Consumer<PeerId> announced) {
        return rpc.server((peer, request) -> {
                    if (request.getAnnounce()) {
                        announced.accept(peer);
                    }
                    return request.getWantedCount() > 0 ? capsules(ids(request.getWantedList())) : page(request);
                })
                .limitStreamsPerPeer(STREAMS_PER_PEER)
                .limitBuffers(8 * MAX_RESPONSE, SyncResponse::getSerializedSize);
    }

    private SyncResponse capsules(List<Cid> wanted) {
        var response = SyncResponse.newBuilder();
        String network = signers.network();
        int bytes = 0;
        for (int i = 0; i < wanted.size() && bytes < RESPONSE_CAPSULE_BYTES; i++) {
            Optional<Capsule> capsule = store.find(wanted.get(i)).filter(found -> CapsuleLinks.fits(found, network));
            if (capsule.isPresent()) {
                var encoded = ByteString.copyFrom(capsule.get().encoded());
                response.addCapsules(encoded);
                bytes += encoded.size();
            }
        }
        return response.build();
    }

    private SyncResponse page(SyncRequest request) {
        boolean continues = store.at(request.getPosition() - 1)
                .filter(id -> digest(id).equals(request.getLast()))
                .isPresent();
        long position = continues ? request.getPosition() : 0;
        long end = Math.min(store.count(), position + PAGE);
        var response = SyncResponse.newBuilder().setPosition(end);
        for (; position < end; position++) {
            store.at(position).ifPresent(id -> response.addDigests(digest(id)));
        }
        return response.build();
    }
}
