package network.mycelium.kubernetes.core.workload.compile;

import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.schema.type.Quantity;
import network.mycelium.kubernetes.core.workload.field.Findings;

/// The requests and limits of a container.
public final class ContainerResources {
    private static final BigDecimal MIB = BigDecimal.valueOf(1 << 20);
    private static final long LEAST_MIB = 4;
    /// Kubernetes sets no limit by default, and programs with many threads rely on that.
    private static final int PROCESSES = 32_768;

    private ContainerResources() {}

    /// 0 if it is absent.
    public static BigDecimal quantity(JsonObject object, String... path) {
        return object.has(path) ? Quantity.valueOf(object.at(path).toString()) : BigDecimal.ZERO;
    }

    /// In bytes or CPUs. A request that is absent equals its limit.
    ///
    /// @param side `requests` or `limits`
    public static BigDecimal amount(JsonObject container, String side, String resource) {
        return quantity(container, "resources", container.has("resources", side, resource) ? side : "limits", resource);
    }

    /// A number of whole units, rounded up. One that no `long` holds is left to the native limits.
    static long units(BigDecimal amount, BigDecimal unit) {
        return amount.divide(unit, 0, RoundingMode.CEILING)
                .min(BigDecimal.valueOf(Long.MAX_VALUE))
                .longValue();
    }

    /// Warns of memory such as `512m` or `512`, whose unit is almost certainly a mistake.
    static void review(Compilation.Container container, Findings findings) {
        for (String side : List.of("limits", "requests")) {
            BigDecimal bytes = quantity(container.spec(), "resources", side, "memory");
            if (bytes.signum() > 0 && bytes.compareTo(MIB) < 0) {
                findings.warn(
                        "%s.resources.%s.memory".formatted(container.path(), side),
                        "this is %s bytes. The suffix for mebibytes is Mi"
                                .formatted(bytes.stripTrailingZeros().toPlainString()));
            }
        }
    }

    /// The native field `resources`.
    static JsonObject compile(JsonObject container) {
        long limit = units(amount(container, "limits", "memory"), MIB);
        return object(
                "memoryMiB",
                limit == 0 ? "unlimited" : Math.max(LEAST_MIB, limit),
                "processors",
                amount(container, "limits", "cpu").doubleValue(),
                "processes",
                PROCESSES,
                "requests",
                object(
                        "memoryMiB", units(amount(container, "requests", "memory"), MIB),
                        "processors", amount(container, "requests", "cpu").doubleValue()));
    }
}
