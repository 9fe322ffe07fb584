/// Where objects are kept, and how their changes are followed.
package network.mycelium.kubernetes.core.store;
