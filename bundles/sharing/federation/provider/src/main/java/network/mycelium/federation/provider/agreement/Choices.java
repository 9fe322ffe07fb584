package network.mycelium.federation.provider.agreement;

import java.time.Duration;
import java.util.List;
import network.mycelium.federation.core.Export;
import network.mycelium.federation.core.Level;
import network.mycelium.federation.core.Limits;

/// What an operator chooses for this network's half of an agreement.
///
/// @param life from now until it expires
public record Choices(Level level, List<Export> exports, Limits limits, Duration life) {
    public static final Duration USUAL_LIFE = Duration.ofDays(90);

    /// @throws IllegalArgumentException if an export would have no effect at this level
    public static void check(Level level, List<Export> exports) {
        for (Export export : exports) {
            if (!level.includes(export.kind().level())) {
                throw new IllegalArgumentException("The export %s requires the level %s or higher, not %s."
                        .formatted(export, export.kind().level().text(), level.text()));
            }
        }
    }
}
