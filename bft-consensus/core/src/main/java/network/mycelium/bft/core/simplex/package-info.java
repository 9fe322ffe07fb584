/// Simplex: validators that agree on one chain of blocks, though up to a third of them lie.
///
/// # The protocol
/// 1. Time is cut into *views*. Each has a leader, by a schedule that follows from the epoch.
/// 2. The leader proposes a block after the last notarised one. Views between the two must be nullified.
/// 3. Who finds the block right votes to *notarise* it, once in a view. A quorum of such votes is a notarization.
/// 4. Who waited too long, or got a wrong block, votes to *nullify* the view. A quorum of these is a nullification.
/// 5. Either certificate ends the view: a validator that has it enters the next one.
/// 6. Who gets a notarization, and did not nullify the view, votes to *finalise* the block.
/// 7. A quorum of these votes makes the block final, and all before it. Later views do not matter for that.
/// 8. Who misses a certificate or a block asks the leader for it, then the others.
/// 9. Who gets no further says so again and again; those who are further answer with the certificate.
/// 10. Who is far behind gets final blocks with one certificate for many, or the state as a snapshot.
///
/// # What always holds
/// - A view has one final block at most, and it is notarised. No view is both nullified and final.
/// - A validator gives one vote of a kind in a view, and never both nullifies and finalises it.
/// - Its votes are on its disk before anybody hears of them, so that this holds over any crash.
/// - While more than a third are silent nothing is decided, and nothing is lost.
/// - Votes are taken for [network.mycelium.bft.core.simplex.Rounds#AHEAD] views ahead; certificates for any view.
/// - What is kept grows by one certificate for each view since the last final block, and by nothing else.
///
/// # Where it departs from the paper (Chan and Pass, "Simplex consensus", eprint 2023/463)
/// - Notarize and nullify are two votes, not one for a block or a dummy block.
/// - A proposal names its parent alone. Missing certificates are fetched; the paper sends them with it.
/// - Only nullifications are passed on at once. All get the votes of a notarization, and who lacks some asks.
/// - Where nothing waits to be ordered, nobody proposes, and no clock runs: a quiet network stays quiet.
/// - Validators do not wait for a leader that failed its last view and has been silent since. If it leads the next
///   view, they nullify that view with their vote for the current one. So a nullification ends its view only after
///   the previous view has ended.
/// - Who sees a leader propose two blocks in a view keeps back its vote to finalise, and the two votes as evidence.
/// - A leader waits a tenth of Δ at most for its parent to become final, and gathers requests meanwhile.
/// - Votes are verified once a quorum is there, all together.
///
/// Nothing here knows a clock, a thread, a disk or a socket: [network.mycelium.bft.core.simplex.Simplex] is
/// told what happens.
package network.mycelium.bft.core.simplex;
