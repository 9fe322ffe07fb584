/// DNSLink: domains whose TXT records point to content.
package network.mycelium.ipfs.gateway.dns;
