package network.mycelium.containers.network.endpoint;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import network.mycelium.containers.network.Access;
import network.mycelium.containers.network.ByteStream;
import network.mycelium.containers.network.Replica;
import network.mycelium.containers.network.ServicePort;
import network.mycelium.containers.network.ServicePort.Protocol;
import network.mycelium.containers.network.ServiceView;
import network.mycelium.containers.network.pump.ChannelEnd;
import network.mycelium.containers.network.pump.DatagramPump;
import network.mycelium.containers.network.pump.Datagrams;
import network.mycelium.containers.network.pump.Pump;
import network.mycelium.containers.network.pump.StreamDatagrams;
import network.mycelium.containers.network.pump.StreamEnd;
import network.mycelium.containers.network.wire.Open;
import network.mycelium.containers.network.wire.Opened;
import network.mycelium.containers.network.wire.Opened.Status;
import network.mycelium.wire.Delimited;

/// Takes streams of other nodes, whose clients want replicas on this one. It applies the service's access rules again.
final class Inbound {
    private static final Logger LOG = System.getLogger(Inbound.class.getName());

    private final Common common;
    private final Map<String, ServiceEndpoint> services;

    Inbound(Common common, Map<String, ServiceEndpoint> services) {
        this.common = common;
        this.services = services;
    }

    void take(String node, ByteStream stream) {
        if (!common.slots().tryAcquire()) {
            stream.reset();
            return;
        }
        try {
            stream.timeout(common.settings().dialLimit().multipliedBy(10));
            Open open = Open.parse(Delimited.read(ReplicaDialer.input(stream), Open.MAX));
            serve(node, open, stream);
        } catch (IOException | IllegalArgumentException e) {
            LOG.log(Level.DEBUG, "A stream from {0} ended: {1}", node, e.getMessage());
            stream.reset();
        } finally {
            common.slots().release();
        }
    }

    private void serve(String node, Open open, ByteStream stream) throws IOException {
        ServiceEndpoint endpoint = services.get(open.service());
        if (endpoint == null) {
            refuse(stream, Status.UNREACHABLE, "There is no service %s here".formatted(open.service()));
            return;
        }
        ServiceView service = endpoint.service();
        Protocol protocol = open.datagrams() ? Protocol.UDP : Protocol.TCP;
        Optional<ServicePort> port = service.route(open.port(), protocol);
        var source = new Access.Source(
                node,
                open.source(),
                open.machine() && !open.published(),
                open.published() && port.filter(service.exposure()::publishes).isPresent(),
                open.peer().filter(peer -> common.addresses().owner(peer).equals(Optional.of(open.source()))));
        Optional<Replica> replica = service.replicas().stream()
                .filter(each -> each.name().equals(open.replica())
                        && each.node().equals(common.settings().node())
                        && each.container().isPresent())
                // During an update two containers have the name.
                .max(Comparator.comparing(Replica::serving));
        if (port.isEmpty()
                || !replica.map(one -> service.allows(source, one))
                        .orElseGet(() -> service.access().allows(source))) {
            refuse(
                    stream,
                    Status.REFUSED,
                    "Access to %s at port %d is denied for this client".formatted(service.key(), open.port()));
            return;
        }
        if (replica.isEmpty()) {
            refuse(stream, Status.UNREACHABLE, "%s does not run on this node".formatted(open.replica()));
            return;
        }
        var request = new ClientRequest(port.get(), replica.get().address(), source, open.client());
        connect(endpoint, replica.get(), request, stream);
    }

    private void connect(ServiceEndpoint endpoint, Replica replica, ClientRequest request, ByteStream stream)
            throws IOException {
        if (request.port().protocol() == Protocol.UDP) {
            Datagrams end = common.dialer().datagramsHere(endpoint.service(), replica, request);
            ready(stream, end::close);
            var client = new StreamDatagrams(stream);
            Runnable reset = () -> {
                client.reset();
                end.reset();
            };
            Duration idle = common.settings().datagramIdle();
            endpoint.carry(replica, reset, () -> DatagramPump.join(client, end, idle));
            return;
        }
        ChannelEnd end;
        try {
            end = ChannelEnd.of(common.dialer().here(endpoint.service(), replica, request));
        } catch (IOException e) {
            refuse(stream, Status.UNREACHABLE, "%s does not answer: %s".formatted(replica.name(), e.getMessage()));
            return;
        }
        ready(stream, end::reset);
        var client = new StreamEnd(stream);
        endpoint.carry(
                replica, () -> Pump.reset(client, end), () -> common.pump().join(client, end));
    }

    /// @param undo what to do if the other node is not there any more
    private static void ready(ByteStream stream, Runnable undo) throws IOException {
        try {
            ReplicaDialer.say(stream, Opened.READY.toBytes());
            stream.timeout(Duration.ZERO);
        } catch (IOException e) {
            undo.run();
            throw e;
        }
    }

    private static void refuse(ByteStream stream, Status status, String reason) throws IOException {
        ReplicaDialer.say(stream, new Opened(status, reason).toBytes());
        stream.close();
    }
}
