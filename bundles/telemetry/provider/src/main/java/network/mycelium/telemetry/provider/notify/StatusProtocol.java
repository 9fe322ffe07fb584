package network.mycelium.telemetry.provider.notify;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.support.protobuf.StrictParser;
import network.mycelium.telemetry.core.wire.ChannelStatus;
import network.mycelium.telemetry.core.wire.ChannelStatuses;
import network.mycelium.wire.MessageCodec;
import network.mycelium.wire.RequestResponse;

/// Both sides of `/mycelium/alert-channels/1`. Any member may deliver, so `alert channels` asks all of them.
final class StatusProtocol {
    static final String ID = "/mycelium/alert-channels/1";

    private final Host host;
    private final RequestResponse<Void, ChannelStatuses> rpc = RequestResponse.withoutRequest(
            ID,
            Duration.ofSeconds(15),
            new MessageCodec<>(256 << 10, ChannelStatuses::toByteArray, StatusProtocol::parse));

    StatusProtocol(Host host) {
        this.host = host;
    }

    private static ChannelStatuses parse(byte[] bytes) {
        return new StrictParser<>(ChannelStatuses.getDescriptor(), ChannelStatuses.parser())
                .limit(ChannelStatuses.getDescriptor(), "channels", 256)
                .parse(bytes);
    }

    /// @return closing it withdraws the protocol
    AutoCloseable serve(Supplier<List<ChannelStatus>> statuses, NetworkIdentity identity) {
        var server = rpc.server((_, _) -> ChannelStatuses.newBuilder()
                        .addAllChannels(statuses.get())
                        .build())
                .limitStreamsPerPeer(4);
        return host.handle(ID, stream -> {
            identity.require(stream.peer(), Access.READ_ONLY);
            server.handle(stream);
        });
    }

    List<ChannelStatus> ask(PeerId peer) throws IOException {
        return rpc.call(host, peer, null).getChannelsList();
    }
}
