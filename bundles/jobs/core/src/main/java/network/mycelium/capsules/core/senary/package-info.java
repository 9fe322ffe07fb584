/// Base 6 as a text form of bytes.
package network.mycelium.capsules.core.senary;
