/// Matches requests with offers, and bounds the value of the best possible matching.
package network.mycelium.mycorrhiza.core.auction;
