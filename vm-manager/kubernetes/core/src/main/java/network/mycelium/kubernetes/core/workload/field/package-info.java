/// Which fields of an object take effect.
package network.mycelium.kubernetes.core.workload.field;
