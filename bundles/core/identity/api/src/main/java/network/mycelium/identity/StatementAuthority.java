package network.mycelium.identity;

import org.osgi.annotation.versioning.ConsumerType;

/// Let a bundle decide which statements are in effect. Nodes with and without that bundle then disagreed, so no node
/// calls it. A bundle that registers one still loads, and `node health` names it.
///
/// @deprecated name validators in the charter (`network charter rule`), and implement [QuorumEngine]
@Deprecated
@ConsumerType
public interface StatementAuthority {
    /// Whether the signers of a statement are sufficient.
    boolean suffices(Statement statement);
}
