/// The component `market`.
package network.mycelium.mycorrhiza.provider.market;
