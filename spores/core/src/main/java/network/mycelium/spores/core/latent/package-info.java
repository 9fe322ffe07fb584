/// Latent records: what each member tells of itself to all, and what it offers them, for look-ups and placement
/// that need no agreement. A pure state machine: clock, signatures and network are handed in.
///
/// The protocol:
/// 1. A member signs a record of itself; a changed one has a higher number ([Author]).
/// 2. Who gets news passes it on to three neighbours ([Spread]). What these miss comes by comparing ([Sums]).
/// 3. Of one member the highest number counts; of two with one number the lower bytes, and that is evidence.
/// 4. A record stands while its member lives, and 300 s longer. So one that did not change is never sent again.
/// 5. It is given on with what is left of its life, so that no two nodes keep each other's records of the dead.
/// 6. Where there are more than a node keeps, those of the lowest peer ids stay, on every node the same.
/// 7. What no honest member says is not taken, and becomes signed evidence against who said it or passed it on.
///
/// Invariants: merging is commutative, associative and idempotent; no clock decides which record counts; a
/// flood by others takes nobody's place; each field has a limit, see [LatentRecord].
///
/// A client that looks for further homes gets the records of its home's neighbours as a [Digest]: at most 64 bytes
/// each, signed once.
package network.mycelium.spores.core.latent;
