package network.mycelium.mycorrhiza.provider.market.host;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.node.command.Sizes;

/// Compares amounts in words. [Amounts#toString] omits a resource whose quantity is zero, which a comparison has to
/// name.
public final class AmountTexts {
    private record Kind(
            String name, ToLongFunction<Amounts> in, LongFunction<Amounts> alone, LongFunction<String> bare) {
        long of(Amounts amounts) {
            return in.applyAsLong(amounts);
        }

        String text(Amounts amounts) {
            return alone.apply(of(amounts)).toString();
        }
    }

    private static final List<Kind> KINDS = List.of(
            new Kind("CPUs", Amounts::milliCpus, milli -> new Amounts(milli, 0, 0, 0, 0), AmountTexts::cpus),
            new Kind("memory", Amounts::memoryBytes, Amounts.NONE::withMemoryBytes, Sizes::text),
            new Kind("disk space", Amounts::diskBytes, Amounts.NONE::withDiskBytes, Sizes::text),
            new Kind("GPUs", Amounts::gpus, Amounts.NONE::withGpus, Long::toString),
            new Kind("job slots", Amounts::slots, Amounts.NONE::withSlots, Long::toString));

    private AmountTexts() {}

    private static String cpus(long milli) {
        return BigDecimal.valueOf(milli, 3).stripTrailingZeros().toPlainString();
    }

    /// Each resource of the whole, such as `0 of 2 CPUs, 512 MiB of 1 GiB`.
    public static String partOf(Amounts part, Amounts whole) {
        return KINDS.stream()
                .filter(kind -> kind.of(whole) > 0)
                .map(kind -> (kind.of(part) == 0 ? "0" : kind.bare.apply(kind.of(part))) + " of " + kind.text(whole))
                .collect(Collectors.joining(", "));
    }

    /// The resources of which a node has too little, such as `can share only 4 CPUs and has no GPUs`.
    public static String lack(Amounts wanted, Amounts total) {
        List<String> parts = new ArrayList<>();
        for (Kind kind : KINDS) {
            if (kind.of(wanted) > kind.of(total)) {
                parts.add(kind.of(total) == 0 ? "has no " + kind.name : "can share only " + kind.text(total));
            }
        }
        return String.join(" and ", parts);
    }
}
