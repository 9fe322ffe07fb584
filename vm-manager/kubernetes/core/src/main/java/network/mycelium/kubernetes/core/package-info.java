/// The Kubernetes API subset, without I/O: objects, their verbs, and their compilation into deployments.
package network.mycelium.kubernetes.core;
