/// Derives status, Pods and other kinds from what runs.
package network.mycelium.kubernetes.core.workload.status;
