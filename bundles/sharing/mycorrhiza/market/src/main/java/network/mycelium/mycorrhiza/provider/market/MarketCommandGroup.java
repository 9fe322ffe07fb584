package network.mycelium.mycorrhiza.provider.market;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.ResourceType;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.command.ValueType;

/// What the groups of `market` commands share. They are registered outside a network too, to say what is missing.
abstract class MarketCommandGroup implements CommandGroup {
    static final String SCOPE = "market";
    static final String AMOUNTS = "amounts:record, amountsText";

    /// @throws ServiceMissingException outside a network
    abstract NodeMarket market();

    static CommandBuilder withAmounts(CommandBuilder command) {
        return command.option("--cpus N", ValueType.decimal(0.001, 100_000), "Number of CPUs, such as 0.5")
                .option("--memory SIZE", ValueType.SIZE_MIB.between("1M", "1024T"), "Memory")
                .option("--disk SIZE", ValueType.SIZE_MIB.between("1M", "65536T"), "Disk space")
                .option("--gpus N", ValueType.integer(1, 10_000), "Number of GPUs")
                .option("--slots N", ValueType.integer(1, 1_000_000), "Number of job slots")
                .option(
                        "--type TYPE",
                        ValueType.parsedBy(ResourceType::parse),
                        "A resource type that the amounts include; `market types` lists them");
    }

    static Amounts amounts(Arguments a) {
        Amounts amounts = Amounts.of(a.has("--cpus") ? a.decimal("--cpus") : 0, 0)
                .withMemoryBytes(a.has("--memory") ? a.size("--memory") : 0)
                .withDiskBytes(a.has("--disk") ? a.size("--disk") : 0)
                .withGpus(a.number("--gpus", 0))
                .withSlots(a.number("--slots", 0));
        if (a.has("--type")) {
            ResourceTypes.require(a.get("--type", ResourceType.class), amounts);
        }
        if (amounts.isEmpty()) {
            throw new UsageException("Name an amount with --cpus, --memory, --disk, --gpus or --slots."
                    + " For documents and models, see `market types`.");
        }
        return amounts;
    }

    Set<PeerId> members(Arguments a, String option) {
        NetworkIdentity identity = market().identity;
        return a.list(option, "").stream()
                .map(name -> identity.named(name).peer())
                .collect(Collectors.toSet());
    }

    String name(PeerId peer) {
        return market().name(peer);
    }

    /// People read amounts as text, and [#forPrograms] turns them into numbers.
    static Shown shown(Amounts amounts) {
        return new Shown(amounts.toString(), amounts);
    }

    /// Writes each field with amounts as a record of numbers, and adds a field such as `freeText` for the dashboard.
    static Map<String, Object> forPrograms(Map<String, Object> row) {
        Map<String, Object> all = new LinkedHashMap<>(row);
        row.forEach((name, value) -> {
            if (value instanceof Shown(String text, Amounts amounts)) {
                all.put(name + "Text", text);
                all.put(
                        name,
                        fields(
                                "cpus",
                                amounts.cpus(),
                                "memoryBytes",
                                amounts.memoryBytes(),
                                "diskBytes",
                                amounts.diskBytes(),
                                "gpus",
                                amounts.gpus(),
                                "slots",
                                amounts.slots()));
            }
        });
        return all;
    }

    static List<Map<String, Object>> forPrograms(Table table) {
        return table.rows().stream()
                .map(values -> {
                    Map<String, Object> row = new LinkedHashMap<>();
                    table.columns().forEach(column -> row.put(column, values.get(row.size())));
                    return forPrograms(row);
                })
                .toList();
    }

    static double rounded(double value) {
        return Math.round(value * 1000) / 1000.0;
    }

    static Optional<Double> rounded(OptionalDouble value) {
        return value.isPresent() ? Optional.of(rounded(value.getAsDouble())) : Optional.empty();
    }

    static Instant seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }

    /// An ordered map of alternating names and values.
    static Map<String, Object> fields(Object... namesAndValues) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            fields.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
        return fields;
    }

    static CommandBuilder limited(CommandBuilder command) {
        return command.option("--limit N", ValueType.integer(1, 100_000).orElse(100), "Number of rows to show");
    }

    /// The headings name a column without its unit or kind: `waited` for `waitedSeconds`.
    static String text(Table table) {
        List<String> headings =
                table.columns().stream().map(name -> name.split("[A-Z]", 2)[0]).toList();
        return new Table(headings, table.rows(), false).text();
    }

    /// Says so below a table that may have more rows.
    static Shown cut(Table table, int limit) {
        if (table.rows().size() <= limit) {
            return new Shown(text(table), forPrograms(table));
        }
        var first = new Table(table.columns(), table.rows().subList(0, limit), false);
        return new Shown(text(first) + "\nThere are more rows: raise --limit.", forPrograms(first));
    }
}
