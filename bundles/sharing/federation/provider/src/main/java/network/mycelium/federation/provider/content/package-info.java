/// Shares the blocks under exported CIDs between networks.
package network.mycelium.federation.provider.content;
