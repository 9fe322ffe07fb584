/// Compiles the objects of a namespace into native documents.
package network.mycelium.kubernetes.core.workload.compile;
