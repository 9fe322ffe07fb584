/// Keeps the images of deployments on several nodes.
package network.mycelium.containers.provider.image;
