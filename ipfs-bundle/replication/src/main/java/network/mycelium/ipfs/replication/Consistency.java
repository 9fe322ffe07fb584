package network.mycelium.ipfs.replication;

/// What is so when a root was given to be kept. Content itself is the same under all: a CID leads to its bytes or to an
/// error, never to other or older ones. So these are about the list of roots, and about replicas.
public enum Consistency {
    /// The content is on this node's disk. Others hear of it within seconds.
    EVENTUAL,
    /// The pin is also in this node's list on disk, so it survives a restart.
    SESSION,
    /// Every live storage member has the pin in its list, so any later operation sees it.
    CAUSAL,
    /// As many nodes as its class asks for have signed that they keep all of it.
    STRONG
}
