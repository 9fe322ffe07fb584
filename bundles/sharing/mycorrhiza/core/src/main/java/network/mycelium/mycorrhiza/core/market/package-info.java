/// One node's part in the market as a pure state machine: requester, provider and broker.
package network.mycelium.mycorrhiza.core.market;
