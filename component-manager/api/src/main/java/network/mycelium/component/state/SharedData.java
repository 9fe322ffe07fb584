package network.mycelium.component.state;

/// Data on a node that several instances can mount. An instance runs where the others write it.
///
/// @param name that of its [StateCopy]. One that begins with `/` is a normalised host path, with all below it
/// @param pins false if the instance only reads it, and so can follow it to any node
/// @since 1.3
public record SharedData(String name, boolean pins) {
    /// Whether it is a host path. Unlike a volume, each node may have other files under that name.
    public boolean isPath() {
        return name.startsWith("/");
    }

    /// Whether the data of that name is this, a part of it, or contains it.
    public boolean overlaps(String other) {
        return name.equals(other) || isBelow(name, other) || isBelow(other, name);
    }

    private static boolean isBelow(String path, String parent) {
        return parent.startsWith("/")
                && path.length() > parent.length()
                && path.startsWith(parent)
                && (parent.length() == 1 || path.charAt(parent.length()) == '/');
    }
}
