package network.mycelium.mycorrhiza.provider.simulate;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;
import java.util.OptionalDouble;

/// Rounds figures for output, without exponents or trailing zeros.
final class Figures {
    private Figures() {}

    static BigDecimal rounded(double value) {
        BigDecimal rounded =
                BigDecimal.valueOf(value).setScale(4, RoundingMode.HALF_EVEN).stripTrailingZeros();
        return rounded.setScale(Math.max(0, rounded.scale()), RoundingMode.UNNECESSARY);
    }

    static Optional<BigDecimal> rounded(OptionalDouble value) {
        return value.stream().mapToObj(Figures::rounded).findFirst();
    }
}
