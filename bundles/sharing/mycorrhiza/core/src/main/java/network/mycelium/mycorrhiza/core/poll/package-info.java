/// Advisory polls: signed votes in layers, weighted by role, with a tally that any member can repeat.
package network.mycelium.mycorrhiza.core.poll;
