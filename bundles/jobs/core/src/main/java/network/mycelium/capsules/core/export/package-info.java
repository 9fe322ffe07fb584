/// Exports in the formats of in-toto and W3C PROV.
package network.mycelium.capsules.core.export;
