package network.mycelium.federation.provider.service;

import network.mycelium.federation.core.Names;
import network.mycelium.federation.core.WireMessage;
import network.mycelium.wire.ProtoWriter;

/// The request of [Operation#SERVICE]. A [Reply] follows once a replica has accepted it, and then the payload.
///
/// @param service `NAME.NAMESPACE`
public record ServiceRequest(String service, int port, boolean udp) {
    public ServiceRequest {
        Names.service(service);
    }

    public byte[] toBytes() {
        return new ProtoWriter()
                .text(1, service)
                .varint(2, port)
                .varint(3, udp ? 1 : 0)
                .toBytes();
    }

    static ServiceRequest parse(byte[] bytes) {
        var in = new WireMessage(bytes);
        return new ServiceRequest(in.text(1), (int) in.number(2, 0xffff), in.flag(3));
    }
}
