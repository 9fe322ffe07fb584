/// Implements the exported services for deployments, replicas and images.
package network.mycelium.containers.provider.service;
