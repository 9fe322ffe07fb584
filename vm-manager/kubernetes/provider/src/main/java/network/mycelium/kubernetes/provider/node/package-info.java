/// The OSGi components and the commands of the API server.
package network.mycelium.kubernetes.provider.node;
