/// What validators decide for their network, as a replicated state.
///
/// # The protocol
/// 1. Members ask by *requests*. Each is signed for the epoch and numbered; a number counts once.
/// 2. `propose` opens a statement of the network, as its document has it.
/// 3. Each validator says yes or no to it, by its own `vote`, as its node judges.
/// 4. A quorum of yes accepts it. From then on the validators sign this very document, so it holds on every node.
/// 5. Where so many say no that no quorum can come, it is refused. What is accepted closes all else about the same.
/// 6. A member `acquires` a fence that nobody has, `renews` it while it needs it, and `releases` it.
/// 7. A validator that has seen no renewal for a whole term says that the fence `lapsed`. One more than may be faulty
/// must say so: then an honest one measured it, and the holder has stopped.
/// 8. Who has seen fences of a later epoch of some other authority names it. All fences before must end first, so
/// nothing is granted for a term: that, too, validators measure.
/// 9. When a charter names other validators, each validator votes to `end` with that charter. A quorum ends the
///    epoch, and the next set continues from this state.
///
/// # What always holds
/// - The state follows from the requests in their order: no clock, no chance, and nothing that only one node knows.
/// - Two statements about one thing are never both accepted under one charter with one sequence.
/// - A fence's number grows, and two never have one at the same time.
/// - Each member, and each Byzantine leader, can fill only its own limited share.
package network.mycelium.bft.core.ledger;
