package network.mycelium.ipfs.gateway.rpc;

import java.time.Duration;
import network.mycelium.ipfs.content.Content;
import network.mycelium.ipfs.content.Names;
import network.mycelium.ipfs.store.BlockStore;
import network.mycelium.ipfs.store.Pins;
import network.mycelium.libp2p.Host;

/// What commands work on.
///
/// @param agent what this node calls itself, such as `mycelium/1.0.0`
/// @param patience the timeout for a block, unless the command sets one
public record RpcNode(
        Content content, BlockStore store, Pins pins, Host host, Names names, String agent, Duration patience) {}
