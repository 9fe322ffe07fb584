package network.mycelium.capsules;

import network.mycelium.libp2p.multiformats.Cid;

/// One version of a named file or directory. Two children with the same name are a fork; two parents are a merge.
///
/// @param action how the version came about: `create`, `update`, `merge`, `restore` or `mark`
/// @param contributor who made the change, as the signer states it
/// @param message a description; may be empty
public record VersionBody(String name, Cid content, String action, String contributor, Status status, String message)
        implements CapsuleBody {
    /// @throws IllegalArgumentException if a text is too long, or the name is empty or has control characters
    public VersionBody {
        Checks.length("name", name, 1, 255);
        Checks.length("action", action, 1, 64);
        Checks.length("contributor", contributor, 0, 255);
        Checks.length("message", message, 0, 4096);
        if (name.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("Invalid name: expected no control characters");
        }
    }

    /// The state of a name as of one version. Only an active name accepts new content.
    public enum Status {
        ACTIVE,
        ARCHIVED,
        LOCKED,
        RETIRED
    }

    @Override
    public String kind() {
        return "version";
    }
}
