/// What a validator does about the network's statements.
///
/// 1. `ProposalSubmitter` puts to the vote what the charter leaves to the validators and waits for them.
/// 2. `VotePolicy` says yes or no in the node's name: its people's word first, then what a machine can check.
/// 3. What a quorum accepted the clerk signs, so it holds on every node, with or without this component.
/// 4. `EquivocationLog` keeps the proofs that a validator lied; the clerk has it excluded by them.
package network.mycelium.bft.provider.decision;
