package network.mycelium.https;

import java.util.List;
import network.mycelium.node.command.Access;

/// What the bearer of a token may do.
///
/// @param name the name of the token
/// @param signs whether the node may sign with its key for the bearer
/// @param namespaces the only namespaces that the bearer may access; empty for no limit
public record TokenGrant(String name, Access access, boolean signs, List<String> namespaces) {
    public TokenGrant {
        namespaces = List.copyOf(namespaces);
    }
}
