/// Failure detection by SWIM (Das, Gupta, Motivala, 2002) with Lifeguard (Dadgar, Phillips, Currey, 2017), as a pure
/// state machine: the caller supplies the clock, signatures and network.
///
/// The protocol:
/// 1. Members stand on a ring, by a hash of their ids. The five before and the five after one watch it, and it them.
/// 2. A watcher keeps a link. Each side sends one heartbeat a second; every message counts as one.
///    If one side saves power and the other accepts it, heartbeats are three times as far apart, and the times of
///    steps 3 and 4 double.
/// 3. After two seconds of silence a watcher asks the member, and three others who watch it and are linked here.
/// 4. After three, or when the link broke and a dial is refused, it signs that it misses the member's last word.
/// 5. Watchers gather these confirmations among themselves. When most agree, all members are told: it is suspected.
/// 6. The suspected one is told first. It refutes by a new word, with a higher incarnation.
/// 7. If it does not, it is released, then dead: the sooner, the more confirmed it.
/// 8. A word is signed and names the hash of what the member tells of itself; who lacks that asks for it.
/// 9. News goes to each neighbour once: those on the ring, and three far ones by rendezvous hashing.
/// 10. Now and then neighbours compare a sum over all they know; if it differs, sums of 64 parts, then versions.
/// 11. A node that was paused or suspected doubles or triples its timeouts for a while.
/// 12. The three seconds of step 4 are a minimum. A watcher measures how late heartbeats and its own timers are, as a
///     phi accrual detector does, and waits for three times the worst recent delay.
///
/// Invariants: a member's newest announcement counts, whatever the order of arrival. No member announces for another.
/// Fewer than half of a member's watchers never make it suspected, and never dead if it responds. An outdated
/// announcement revives no member. Memory and signature checks are bounded for any input.
///
/// Where it departs from the papers: watchers are fixed and not drawn at random, so that links are kept and nobody
/// dials
/// to probe. They are neighbours on a ring, for only so are they linked with each other and can be asked for one
/// another. Links lose nothing, so news is sent once and not again and again. Members do not trust each other, so all
/// is
/// signed and most watchers decide.
///
/// Its bounds: 20,000 members; ten signatures checked for a suspicion, and as many of others than watchers.
package network.mycelium.identity.core.swim;
