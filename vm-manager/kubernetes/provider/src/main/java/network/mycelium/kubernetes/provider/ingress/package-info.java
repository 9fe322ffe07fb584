/// Runs the controller of Ingresses on one operator node.
package network.mycelium.kubernetes.provider.ingress;
