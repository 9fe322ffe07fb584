package network.mycelium.ipfs.gateway;

import java.util.List;
import java.util.Optional;
import network.mycelium.ipfs.content.NameResolver;
import network.mycelium.ipfs.gateway.rpc.Endpoint;
import network.mycelium.ipfs.gateway.rpc.MfsTarget;

/// What other parts of the component add to the gateway and the RPC API.
///
/// @param keys resolves `/ipns/KEY`
/// @param endpoints further RPC commands
/// @param files takes what `add --to-files` added
/// @param gateway replaces the members as the gateway's source of blocks and names
public record Extensions(
        NameResolver keys, List<Endpoint> endpoints, MfsTarget files, Optional<GatewaySource> gateway) {
    public static final Extensions NONE = new Extensions(NameResolver.NONE, List.of());

    public Extensions {
        endpoints = List.copyOf(endpoints);
    }

    public Extensions(NameResolver keys, List<Endpoint> endpoints) {
        this(keys, endpoints, MfsTarget.NONE, Optional.empty());
    }

    public Extensions withFiles(MfsTarget target) {
        return new Extensions(keys, endpoints, target, gateway);
    }

    public Extensions withGateway(GatewaySource source) {
        return new Extensions(keys, endpoints, files, Optional.of(source));
    }
}
