package network.mycelium.mycorrhiza.core.poll;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// The rank of a member in a poll, from the highest.
public enum VoterRole {
    SCLEROTIUM,
    RHIZOMORPH,
    HYPHA;

    /// The highest rank among a member's roles. A member with none of the three counts as a hypha.
    public static VoterRole of(List<String> roles) {
        return Arrays.stream(values())
                .filter(role -> roles.contains(role.text()))
                .findFirst()
                .orElse(HYPHA);
    }

    /// The weight of this role's vote, in tenths, in a poll that concerns a role.
    public int tenths(VoterRole concerned) {
        if (this == concerned) {
            return 10;
        }
        return switch (this) {
            case SCLEROTIUM -> concerned == RHIZOMORPH ? 15 : 12;
            case RHIZOMORPH -> concerned == HYPHA ? 11 : 8;
            case HYPHA -> 8;
        };
    }

    /// The name in commands and payloads.
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
