/// What a node tells of its containers: status, health, metrics.
package network.mycelium.containers.provider.status;
