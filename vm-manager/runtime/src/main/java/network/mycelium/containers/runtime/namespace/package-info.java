/// Linux namespaces: entering one, and the user namespace that makes a container's root unprivileged.
package network.mycelium.containers.runtime.namespace;
