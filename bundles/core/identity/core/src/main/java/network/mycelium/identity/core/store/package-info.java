/// Stores documents and computes from them what is in effect. Its indexes are mutable, so they stay in this package.
package network.mycelium.identity.core.store;
