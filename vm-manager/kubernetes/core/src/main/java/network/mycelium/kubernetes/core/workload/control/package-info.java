/// One pass of the elected operator node.
package network.mycelium.kubernetes.core.workload.control;
