/// What bnd does for components beside its own: [CommandCapabilities][network.mycelium.bnd.CommandCapabilities],
/// [ComponentDescriptions][network.mycelium.bnd.ComponentDescriptions] and
/// [ApiBaseline][network.mycelium.bnd.ApiBaseline].
package network.mycelium.bnd;
