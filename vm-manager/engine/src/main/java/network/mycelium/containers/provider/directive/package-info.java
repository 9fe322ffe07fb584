/// Reads the deployments that directives carry.
package network.mycelium.containers.provider.directive;
