/// What bnd does for components beside its own: [CommandCapabilities][network.mycelium.bnd.CommandCapabilities] and
/// [ComponentDescriptions][network.mycelium.bnd.ComponentDescriptions].
package network.mycelium.bnd;
