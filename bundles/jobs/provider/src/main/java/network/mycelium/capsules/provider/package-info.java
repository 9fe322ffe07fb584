/// The component `jobs`.
package network.mycelium.capsules.provider;
