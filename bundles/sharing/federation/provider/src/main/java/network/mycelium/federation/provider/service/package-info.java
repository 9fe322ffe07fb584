/// Exported and imported services.
package network.mycelium.federation.provider.service;
