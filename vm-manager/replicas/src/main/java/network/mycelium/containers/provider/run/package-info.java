/// What is deployed to this node runs on it: from a deployment's document to a container that serves, and back to
/// nothing.
package network.mycelium.containers.provider.run;
