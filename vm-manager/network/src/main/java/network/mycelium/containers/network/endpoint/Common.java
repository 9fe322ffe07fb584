package network.mycelium.containers.network.endpoint;

import java.util.concurrent.Semaphore;
import network.mycelium.containers.network.pump.Pump;

/// What all services of a node share.
///
/// @param slots one for each connection that may be open
record Common(EndpointSettings settings, ReplicaDialer dialer, Pump pump, Semaphore slots, AddressIndex addresses) {}
