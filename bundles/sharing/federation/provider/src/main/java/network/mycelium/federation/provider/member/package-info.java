/// How members learn of their bridges and open streams through them.
package network.mycelium.federation.provider.member;
