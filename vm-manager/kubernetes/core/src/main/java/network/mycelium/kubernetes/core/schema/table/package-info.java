/// The columns of `kubectl get`.
package network.mycelium.kubernetes.core.schema.table;
