package network.mycelium.telemetry.provider.series;

import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.support.protobuf.StrictParser;
import network.mycelium.telemetry.core.series.Segments;
import network.mycelium.telemetry.core.series.Selection;
import network.mycelium.telemetry.core.wire.Matcher;
import network.mycelium.telemetry.core.wire.ReplicaPosition;
import network.mycelium.telemetry.core.wire.ReplicateRequest;
import network.mycelium.telemetry.core.wire.SelectRequest;
import network.mycelium.telemetry.core.wire.SeriesRequest;
import network.mycelium.telemetry.core.wire.SeriesResponse;
import network.mycelium.telemetry.provider.cluster.Members;
import network.mycelium.telemetry.series.LabelMatcher;
import network.mycelium.telemetry.series.QueryException;
import network.mycelium.wire.MessageCodec;
import network.mycelium.wire.RequestResponse;
import network.mycelium.wire.RequestServer;

/// Both sides of `/mycelium/series/1`, which `series.proto` describes.
final class SeriesProtocol {
    private static final int MAX_REQUEST = 256 << 10;
    private static final int MAX_RESPONSE = 32 << 20;
    private static final int MAX_LISTED = 4096;
    /// Limits each read and write, so a member that hangs delays a query no longer.
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final Host host;
    private final RequestResponse<SeriesRequest, SeriesResponse> rpc;

    SeriesProtocol(Host host) {
        this.host = host;
        var requests = new StrictParser<>(SeriesRequest.getDescriptor(), SeriesRequest.parser())
                .limit(SelectRequest.getDescriptor(), "matchers", MAX_LISTED)
                .limit(SelectRequest.getDescriptor(), "replicas_of", MAX_LISTED);
        var responses = new StrictParser<>(SeriesResponse.getDescriptor(), SeriesResponse.parser())
                .limit(SeriesResponse.getDescriptor(), "segments", 1 << 16)
                .limit(SeriesResponse.getDescriptor(), "replicas_of", MAX_LISTED)
                .limit(SeriesResponse.getDescriptor(), "warnings", MAX_LISTED);
        rpc = new RequestResponse<>(
                Members.PROTOCOL,
                TIMEOUT,
                new MessageCodec<>(MAX_REQUEST, SeriesRequest::toByteArray, requests::parse),
                new MessageCodec<>(MAX_RESPONSE, SeriesResponse::toByteArray, responses::parse));
    }

    SeriesResponse select(PeerId peer, List<LabelMatcher> matchers, Selection selection, Set<String> replicasOf)
            throws IOException {
        SelectRequest.Builder request = SelectRequest.newBuilder()
                .setFrom(selection.from())
                .setTo(selection.to())
                .setLabelsOnly(selection.labelsOnly())
                .addAllReplicasOf(replicasOf);
        for (LabelMatcher matcher : matchers) {
            request.addMatchers(Matcher.newBuilder()
                    .setName(matcher.name())
                    .setType(Matcher.Type.valueOf(matcher.type().name()))
                    .setValue(matcher.value()));
        }
        return rpc.call(
                host, peer, SeriesRequest.newBuilder().setSelect(request).build());
    }

    SeriesResponse replicate(PeerId peer, ReplicaPosition position) throws IOException {
        var request = ReplicateRequest.newBuilder().setPosition(position);
        SeriesResponse response = rpc.call(
                host, peer, SeriesRequest.newBuilder().setReplicate(request).build());
        if (!response.getError().isEmpty()) {
            throw new IOException(response.getError());
        }
        return response;
    }

    /// @param admitted whether a peer may read series
    RequestServer<SeriesRequest, SeriesResponse> server(LocalSeries local, Predicate<PeerId> admitted) {
        return rpc.server((peer, request) -> {
                    if (!admitted.test(peer)) {
                        throw new IllegalArgumentException("Only members can read series.");
                    }
                    return switch (request.getRequestCase()) {
                        case SELECT -> select(local, request.getSelect());
                        case REPLICATE -> replicate(local, request.getReplicate());
                        case REQUEST_NOT_SET -> throw new IllegalArgumentException("The request is empty.");
                    };
                })
                .bulkFor(SeriesRequest::hasReplicate)
                .limitStreamsPerPeer(64)
                .limitBuffers(MAX_RESPONSE, response -> Math.min(MAX_RESPONSE, response.getSerializedSize()))
                .onInvalidRequest(SeriesProtocol::refusal)
                .onOversizedResponse(_ -> tooLarge("A selector exceeds the limit of 32 MiB per member."
                        + " Add a label matcher, or shorten the period."));
    }

    private static SeriesResponse tooLarge(String reason) {
        return SeriesResponse.newBuilder().setError(reason).setLimit(true).build();
    }

    private static SeriesResponse refusal(String reason) {
        return SeriesResponse.newBuilder().setError(reason).build();
    }

    private static SeriesResponse select(LocalSeries local, SelectRequest request) {
        List<LabelMatcher> matchers = request.getMatchersList().stream()
                .map(matcher -> new LabelMatcher(
                        matcher.getName(),
                        LabelMatcher.Type.valueOf(matcher.getType().name()),
                        matcher.getValue()))
                .toList();
        var selection = new Selection(request.getFrom(), request.getTo(), request.getLabelsOnly());
        Set<String> warnings = new TreeSet<>();
        SeriesResponse.Builder response = SeriesResponse.newBuilder();
        try {
            local.select(matchers, selection, warnings::add);
            response.addAllReplicasOf(
                    local.selectReplicas(matchers, selection, Set.copyOf(request.getReplicasOfList()), warnings::add));
        } catch (QueryException e) {
            return tooLarge(e.getMessage());
        }
        warnings.stream().limit(10).forEach(response::addWarnings);
        Segments.encodeAll(selection.trimmed(), Map.of())
                .forEach(segment -> response.addSegments(UnsafeByteOperations.unsafeWrap(segment)));
        return response.build();
    }

    private static SeriesResponse replicate(LocalSeries local, ReplicateRequest request) {
        SeriesStore.Batch batch = local.own.after(request.getPosition());
        SeriesResponse.Builder response =
                SeriesResponse.newBuilder().setPosition(batch.next()).setMore(batch.more());
        batch.segments().forEach(segment -> response.addSegments(UnsafeByteOperations.unsafeWrap(segment)));
        return response.build();
    }
}
