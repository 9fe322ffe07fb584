/// Raft: nodes that agree on one log, as long as more than half of them live and hear each other.
///
/// # The protocol
/// 1. Time is cut into *terms*. A term has one leader at most, which a majority voted for.
/// 2. A node that hears no leader asks by a *pre-vote* whether it would win. Only then it begins a new term and asks
/// for votes.
/// 3. A vote goes to the first that asks in a term, if its log is not behind the voter's. Who hears a leader gives
/// none.
/// 4. The leader takes commands as *entries* of its log and sends them to its followers, each with the one before it.
/// 5. A follower that does not have the one before refuses, with a hint; the leader goes back to where both agree.
/// 6. An entry is *committed* when a majority has it on disk and the last such entry is of the leader's own term.
/// 7. Each node gives committed entries to its application, in their order.
/// 8. Heartbeats say that the leader lives and how far it committed. They wait for no disk, on neither side.
/// 9. A leader that no majority answers for two election timeouts steps down.
/// 10. A read is answered after a round of heartbeats that began after it: then nobody else led when it came.
/// 11. A *snapshot* replaces the log up to an entry. Who needs what is gone gets the snapshot in parts.
/// 12. The members stand in the log. A node goes by the latest *configuration* that it has, committed or not.
/// 13. A new member gets the log as a *learner* first. One voter changes at once; several by way of a *joint*
/// configuration.
/// 14. A leader can hand over to a voter that has all; that one stands for election at once.
/// 15. Who is told that the connection to the leader broke takes it for dead, and does not wait for the silence.
/// 16. A follower reports the end of its log with each heartbeat. If it has less than it acknowledged, its disk was
/// rolled back, and the leader replicates to it again.
/// 17. The election timeout follows the measured delays. A node that was paused itself waits once more.
/// 18. A removed member gets no more entries. The leader can notify it once the removal is committed.
/// 19. A majority that includes restarted voters waits for all voters, and without them skips a random number of terms.
/// 20. A follower whose committed entries the leader lacks hands its log to the application before it drops them.
///
/// # What always holds
/// - A term has one leader at most.
/// - Two logs with an entry of the same index and term are the same up to it.
/// - What is committed is in the log of every later leader, and is never replaced.
/// - What a node says of its vote or its entries is on its disk before anybody hears it.
/// - Every wait has a bound: the window of a follower, the bytes that are not committed, the reads that wait.
///
/// # Where it departs from the thesis (Ongaro, "Consensus: bridging theory and practice", 2014)
/// - The disk is an append-only journal. A node continues during a sync, and defers what depends on the write.
/// - Heartbeats are messages of their own, so that a slow disk costs no leader its place.
/// - Several voters may change at once; the joint configuration ends by itself (section 4.3 leaves that to a second
/// call).
/// - A pre-vote goes before every election but one that the leader asked for.
///
/// Nothing here knows a clock, a thread, a disk or a socket: [network.mycelium.spores.core.raft.Raft] is told what
/// happens.
package network.mycelium.spores.core.raft;
