/// Recent usage, fair shares and the order of the line.
package network.mycelium.mycorrhiza.core.fairness;
