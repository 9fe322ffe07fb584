package network.mycelium.federation.provider.service;

import static network.mycelium.support.protobuf.ProtoValues.bounded;

import network.mycelium.federation.core.Names;
import network.mycelium.federation.core.Parsers;
import network.mycelium.federation.core.proto.Wire;

/// The request of [Operation#SERVICE]. A [Reply] follows once a replica has accepted it, and then the payload.
///
/// @param service `NAME.NAMESPACE`
public record ServiceRequest(String service, int port, boolean udp) {
    public ServiceRequest {
        Names.service(service);
    }

    public byte[] toBytes() {
        return Wire.ServiceRequest.newBuilder()
                .setService(service)
                .setPort(port)
                .setUdp(udp)
                .build()
                .toByteArray();
    }

    static ServiceRequest parse(byte[] bytes) {
        Wire.ServiceRequest in = Parsers.SERVICE_REQUEST.parse(bytes);
        return new ServiceRequest(in.getService(), (int) bounded("port", in.getPort(), 0xffff), in.getUdp());
    }
}
