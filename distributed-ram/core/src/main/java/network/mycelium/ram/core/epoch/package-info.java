/// Epochs: the whole state of a guest goes to its backup again and again, and nothing that the guest says is heard
/// before the state it follows from is safe.
///
/// # The protocol
/// 1. *Epoch 0* is the first copy: all memory and all that was written to the disk, while the guest runs.
/// 2. The backup applies it as it comes, for there is nothing to lose yet.
/// 3. Every later epoch begins when the one before ends. Changes of memory may be sent ahead while the guest runs.
/// 4. To end an epoch the guest is paused. What is dirty still is copied, with the state of its devices; it resumes.
/// 5. Writes to the disk belong to the epoch in which the guest made them, in their order.
/// 6. All that is sent in *parts*: each has its epoch, a number, and a checksum.
/// 7. They take several ways, so they are lost, doubled and late. A part is sent again until it was received.
/// 8. The backup stages the parts and touches nothing. The *end* says how many there are, and half of their digest.
/// 9. Once all are there and the digest is right, it applies them in the order of their numbers: it *commits*.
/// 10. Epochs are committed in their order, whole, and each is acknowledged with the other half of the digest.
/// 11. The acknowledgement lets go what the guest sent up to the end of that epoch.
/// 12. At most [network.mycelium.ram.core.epoch.Primary#AHEAD] ended epochs wait for theirs. Then none ends.
/// 13. Where memory for parts is used up, the producer waits: a write of the guest, or its pause. Nothing is
/// dropped.
/// 14. The primary abandons a backup that acknowledges what it cannot have.
///
/// [network.mycelium.ram.core.pair] decides which side continues when the other is unreachable.
///
/// # What always holds
/// - From epoch 1 on the backup has exactly the state that the primary had at the end of one epoch.
/// - Nothing that the guest sent in an epoch is heard before the backup has that state.
/// - What is held in memory on both sides has a bound.
///
/// # Where it departs from Remus (Cully and others, NSDI 2008)
/// - Memory is a shared file, so there is no hypervisor to change; dirty pages are the kernel's own knowledge.
/// - Parts go ahead while the guest runs, over several ways, compressed. Remus copies all dirty pages in the pause.
/// - In Remus the backup takes over when it receives nothing, so a cut link leaves both running. Here a third party
///   decides.
/// - The backup proves that it has the parts.
/// - Two epochs may be under way, so a distant backup costs time to answer, and no speed.
package network.mycelium.ram.core.epoch;
