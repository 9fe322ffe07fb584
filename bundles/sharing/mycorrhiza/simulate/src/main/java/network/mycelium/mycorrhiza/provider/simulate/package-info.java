/// The component `simulate`.
package network.mycelium.mycorrhiza.provider.simulate;
