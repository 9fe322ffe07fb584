/// Analysis of who transferred which resources to whom.
package network.mycelium.mycorrhiza.core.flows;
