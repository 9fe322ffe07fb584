/// The object model: immutable JSON trees, the kinds, selectors and `Status` errors.
package network.mycelium.kubernetes.core.object;
