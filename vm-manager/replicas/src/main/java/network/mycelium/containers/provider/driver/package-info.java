/// Task drivers: the built-in ones for containers and VMs, and the whiteboard for those of other bundles.
package network.mycelium.containers.provider.driver;
