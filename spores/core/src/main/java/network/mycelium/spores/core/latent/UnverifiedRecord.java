package network.mycelium.spores.core.latent;

import network.mycelium.libp2p.PeerId;

/// A record as one member tells another: nothing of it is checked yet.
///
/// @param author who is said to have signed it, so that it costs nothing to drop what is of nobody here
/// @param envelope a signed envelope (libp2p RFC 0002) around the record
/// @param life for how many seconds it stands if its author is not heard any more
public record UnverifiedRecord(PeerId author, byte[] envelope, int life) {}
