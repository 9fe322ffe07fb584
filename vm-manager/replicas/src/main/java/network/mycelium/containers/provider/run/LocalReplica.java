package network.mycelium.containers.provider.run;

import java.net.InetAddress;
import network.mycelium.containers.core.Deployment;

/// A container of this node, as its service has it.
///
/// @param name as `nginx-1`
/// @param number from 1
/// @param address on this node's bridge
/// @param container its id
public record LocalReplica(
        Deployment deployment, String name, int number, InetAddress address, boolean serving, String container) {}
