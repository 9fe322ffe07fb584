/// JSON patch, merge patch and strategic merge patch.
package network.mycelium.kubernetes.core.schema.patch;
