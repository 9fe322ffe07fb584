package network.mycelium.containers.core;

import java.util.Optional;
import java.util.regex.Pattern;

/// An operator's decision that a VM starts from another disk. The disk records the order, so it is carried out once.
///
/// @param disk ID of the disk to use; empty for a new disk from the image
/// @param nonce distinguishes it from earlier orders
public record DiskOrder(Optional<String> disk, String nonce) {
    public static final Pattern FORM = Pattern.compile("([0-9a-z-]{1,32}:[0-9a-f]{1,32})?");

    private static final String NEW = "new";

    /// @param text as [#text] wrote it
    public static DiskOrder parse(String text) {
        String[] parts = text.split(":", 2);
        return new DiskOrder(Optional.of(parts[0]).filter(disk -> !disk.equals(NEW)), parts[1]);
    }

    public String text() {
        return disk.orElse(NEW) + ":" + nonce;
    }
}
