package network.mycelium.containers.machines.link;

/// Where packets to an address go.
public sealed interface Route {
    /// To the network of this machine: what is its own, and what is outside of the network of machines.
    record Local() implements Route {}

    /// To another node: the address is its own, or of a virtual machine that runs there now.
    record Node(String name) implements Route {}

    /// Somebody of the network has that address, and cannot be reached now, as a virtual machine that is about to go
    /// on. Packets are dropped, so that who speaks with it waits.
    record Nowhere() implements Route {}

    Route LOCAL = new Local();
    Route NOWHERE = new Nowhere();
}
