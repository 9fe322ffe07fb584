package network.mycelium.itests;

import java.util.Locale;

/// The columns of the table of roles in docs/security.md.
enum Role {
    STRANGER("stranger"),
    GUEST("guest"),
    READ_ONLY("read-only"),
    STANDARD("standard"),
    TOKEN("tenant's token"),
    CONTAINER("tenant's container"),
    WASM("Wasm worker"),
    FEDERATED("federated network"),
    OPERATOR("operator");

    final String column;

    Role(String column) {
        this.column = column;
    }

    /// Names its node, and whatever it creates.
    String word() {
        return name().toLowerCase(Locale.ROOT).replace("_", "");
    }
}
