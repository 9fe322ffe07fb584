package network.mycelium.containers.network.endpoint;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import network.mycelium.containers.network.Access;
import network.mycelium.containers.network.ByteStream;
import network.mycelium.containers.network.ServicePort;
import network.mycelium.containers.network.ServicePort.Protocol;
import network.mycelium.containers.network.pump.DatagramPump;
import network.mycelium.containers.network.pump.Datagrams;
import network.mycelium.containers.network.pump.End;
import network.mycelium.containers.network.pump.Pump;
import network.mycelium.containers.network.pump.StreamDatagrams;
import network.mycelium.containers.network.pump.StreamEnd;

/// A client in another network, which a bridge on this node connects to a service.
///
/// @param network as `access.networks` names it
/// @param service its key
/// @param acceptance called when a replica has accepted the client
public record ForeignClient(String network, String service, int port, Protocol protocol, Acceptance acceptance) {
    /// Gives the stream to the client.
    public interface Acceptance {
        ByteStream accept() throws IOException;
    }

    /// Returns when the connection has ended.
    void connect(Common common, ServiceEndpoint endpoint) throws IOException {
        ServicePort declared = endpoint.service()
                .port(port, protocol)
                .orElseThrow(() -> new Refused("%s does not declare port %d".formatted(service, port)));
        // Its address would mean another host here. Port 0 gives the PROXY protocol's header without an address.
        var request = new ClientRequest(
                declared,
                Optional.empty(),
                Access.Source.ofNetwork(common.settings().node(), network),
                new InetSocketAddress(endpoint.service().address(), 0));
        if (!common.slots().tryAcquire()) {
            throw new IOException("This node carries too many connections");
        }
        try {
            switch (protocol) {
                case TCP -> stream(common, endpoint, request);
                case UDP -> datagrams(common, endpoint, request);
            }
        } finally {
            common.slots().release();
        }
    }

    private void stream(Common common, ServiceEndpoint endpoint, ClientRequest request) throws IOException {
        Reached<End> reached = endpoint.reach(request, common.dialer()::connection);
        End end = reached.end();
        var client = new StreamEnd(accept(end::reset));
        endpoint.carry(
                reached.replica(),
                () -> Pump.reset(client, end),
                () -> common.pump().join(client, end));
    }

    private void datagrams(Common common, ServiceEndpoint endpoint, ClientRequest request) throws IOException {
        Reached<Datagrams> reached = endpoint.reach(request, common.dialer()::datagrams);
        Datagrams end = reached.end();
        var client = new StreamDatagrams(accept(end::reset));
        Runnable reset = () -> {
            client.reset();
            end.reset();
        };
        Duration idle = common.settings().datagramIdle();
        endpoint.carry(reached.replica(), reset, () -> DatagramPump.join(client, end, idle));
    }

    private ByteStream accept(Runnable undo) throws IOException {
        try {
            return acceptance.accept();
        } catch (IOException e) {
            undo.run();
            throw e;
        }
    }
}
