/// The bundle: what is deployed here runs here, and is reached by its address.
package network.mycelium.containers.provider;
