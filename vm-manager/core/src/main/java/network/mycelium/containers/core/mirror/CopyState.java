package network.mycelium.containers.core.mirror;

/// What a node stores beside its copy of a volume.
///
/// @param version the highest fencing token that the copy has seen
/// @param writer the node that sent that token
/// @param serial of that writer's latest [Request.Open]
/// @param complete false while the copy is new or being rebuilt, and so is no image of the volume at any one moment
public record CopyState(long version, String writer, long serial, boolean complete) {
    /// Of a copy that no writer has opened.
    public static final CopyState NEW = new CopyState(0, "", 0, false);

    /// The serial keeps a delayed connection from displacing the same writer's newer one.
    public boolean admits(Request.Open open) {
        return open.version() > version
                || (open.version() == version && open.writer().equals(writer) && open.serial() > serial);
    }
}
