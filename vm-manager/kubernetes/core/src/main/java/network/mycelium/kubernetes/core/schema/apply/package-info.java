/// Which manager owns which fields, and the merge of server-side apply.
package network.mycelium.kubernetes.core.schema.apply;
