package network.mycelium.ipfs.gateway;

import java.util.List;
import network.mycelium.ipfs.content.NameResolver;
import network.mycelium.ipfs.gateway.rpc.Endpoint;

/// What other parts of the component add to the gateway and the RPC API.
///
/// @param keys resolves `/ipns/KEY`
/// @param endpoints further RPC commands
public record Extensions(NameResolver keys, List<Endpoint> endpoints) {
    public static final Extensions NONE = new Extensions(NameResolver.NONE, List.of());

    public Extensions {
        endpoints = List.copyOf(endpoints);
    }
}
