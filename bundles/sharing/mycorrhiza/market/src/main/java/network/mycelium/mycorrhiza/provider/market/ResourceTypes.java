package network.mycelium.mycorrhiza.provider.market;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.ResourceType;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;

/// Relates the eight resource types to amounts, and to the commands that move them. The component `mesh` moves the
/// types that are records.
final class ResourceTypes {
    static final List<ResourceType> GRANTED =
            Stream.of(ResourceType.values()).filter(ResourceTypes::isGranted).toList();

    private ResourceTypes() {}

    private static boolean isGranted(ResourceType type) {
        return type.mechanism() == ResourceType.Mechanism.GRANT;
    }

    /// The quantity of a type in the type's unit. A grant can include several types.
    static double quantity(ResourceType type, Amounts amounts) {
        return switch (type) {
            case COMPUTATIONAL_POWER -> amounts.cpus();
            case MEMORY_CAPACITY -> (amounts.memoryBytes() + amounts.diskBytes()) / (double) (1 << 20);
            case PROCESSING_QUEUE -> (double) amounts.slots();
            default -> 0;
        };
    }

    static boolean includes(ResourceType type, Amounts amounts) {
        return quantity(type, amounts) > 0 || (type == ResourceType.COMPUTATIONAL_POWER && amounts.gpus() > 0);
    }

    /// @throws UsageException unless the amounts include the type
    static void require(ResourceType type, Amounts amounts) {
        if (!isGranted(type)) {
            throw new UsageException(("The type %s moves as a knowledge record of the component mesh, not as a grant."
                            + " `%s` shares one, `info knowledge` lists them, and `%s` downloads one.")
                    .formatted(type.key(), share(type), obtain(type)));
        }
        if (!includes(type, amounts)) {
            throw new UsageException("The type %s requires an amount: add %s."
                    .formatted(type.key(), options(type).replace("|", " or ")));
        }
    }

    private static String options(ResourceType type) {
        return switch (type) {
            case COMPUTATIONAL_POWER -> "--cpus|--gpus";
            case MEMORY_CAPACITY -> "--memory|--disk";
            default -> "--slots";
        };
    }

    private static String share(ResourceType type) {
        return isGranted(type) ? "market share " + options(type) + " N" : "info share FILE --type " + type.key();
    }

    private static String obtain(ResourceType type) {
        return isGranted(type) ? "market request " + options(type) + " N" : "info fetch ID";
    }

    static Table table() {
        Table table = Table.of("type", "unit", "mechanism", "share", "obtain");
        for (ResourceType type : ResourceType.values()) {
            table.row(
                    type.key(),
                    type.unit(),
                    type.mechanism().name().toLowerCase(Locale.ROOT),
                    share(type),
                    obtain(type));
        }
        return table;
    }
}
