package network.mycelium.ipfs.provider;

import java.util.Optional;
import java.util.function.LongSupplier;
import network.mycelium.node.command.Sizes;

/// What blocks may take on the disk. A setting that makes no sense is told and not followed, so that all that is stored
/// stays at hand.
///
/// @param problem why it is not what the settings say; empty if it is
public record Quota(long bytes, Optional<String> problem) {
    /// In bytes, as storage has it.
    static final long LEAST = 1 << 20;

    public Quota(long bytes) {
        this(bytes, Optional.empty());
    }

    /// @param setting may be blank
    /// @param free bytes of the disk that nobody has reserved
    /// @param otherwise what holds without a setting
    static Quota of(String setting, long free, LongSupplier otherwise) {
        if (setting.isBlank()) {
            return new Quota(otherwise.getAsLong());
        }
        try {
            long bytes = Sizes.parse(setting);
            if (bytes > free) {
                return new Quota(
                        otherwise.getAsLong(),
                        Optional.of(
                                "the quota '%s' exceeds the free space of %s".formatted(setting, Sizes.text(free))));
            }
            if (bytes >= LEAST) {
                return new Quota(bytes);
            }
            return new Quota(LEAST, Optional.of("the quota '%s' is below the minimum of 1 MiB".formatted(setting)));
        } catch (IllegalArgumentException e) {
            return new Quota(
                    otherwise.getAsLong(), Optional.of("the quota '%s' is not a valid size".formatted(setting)));
        }
    }
}
