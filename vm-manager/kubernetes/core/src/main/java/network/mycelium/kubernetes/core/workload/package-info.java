/// How Kubernetes objects relate to native deployments.
package network.mycelium.kubernetes.core.workload;
