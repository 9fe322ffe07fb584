/// The `.seigr` archive, and its offline verification.
package network.mycelium.capsules.core.archive;
