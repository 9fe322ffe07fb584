/// Signs the differences between compiled and deployed documents.
package network.mycelium.kubernetes.core.workload.sign;
