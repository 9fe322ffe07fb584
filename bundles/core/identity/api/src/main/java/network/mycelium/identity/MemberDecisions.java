package network.mycelium.identity;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import org.osgi.annotation.versioning.ProviderType;

/// Admits and excludes members by a decision. The charter defines who decides: one operator, several, or the
/// validators. This service exists while the node belongs to a network. Thread-safe.
///
/// What is said here may wait for others: see [Statements#waits].
@ProviderType
public interface MemberDecisions {
    /// The kind of statement by which a node is let in.
    String ADMISSION = "admission";
    /// The kind of statement by which a member is cut off.
    String EXCLUSION = "exclusion";

    /// Cuts a member off on every node, whatever its certificate says, until that ends or is lifted.
    ///
    /// @param reason for people, at most 1,000 characters
    /// @param evidence what a machine can check, or nothing
    /// @throws IdentityException DENIED for an operator, who is a member by the charter
    Statement exclude(PeerId member, String reason, byte[] evidence, Duration life) throws IdentityException;

    /// Ends an exclusion.
    Statement include(PeerId member, String reason) throws IdentityException;

    /// Lets a node in that has no ticket. Once it holds, operators' nodes certify it by themselves; it takes its place
    /// by [NetworkIdentity#enter].
    ///
    /// @param name what it is called from then on
    Statement admit(PeerId peer, String name, Access access, List<String> roles, Map<String, String> labels)
            throws IdentityException;
}
