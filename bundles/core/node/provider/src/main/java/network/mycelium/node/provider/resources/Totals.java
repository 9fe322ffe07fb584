package network.mycelium.node.provider.resources;

import java.util.List;
import java.util.Locale;
import network.mycelium.node.command.Sizes;
import network.mycelium.node.resources.Resource;

/// What there is to reserve, each in the unit of its [Resource].
///
/// @param gpus paths of their devices
record Totals(long memory, long disk, long processors, List<String> gpus) {
    long of(Resource resource) {
        return switch (resource) {
            case MEMORY -> memory;
            case DISK -> disk;
            case PROCESSORS -> processors;
            case GPUS -> gpus.size();
        };
    }

    static String name(Resource resource) {
        return resource.name().toLowerCase(Locale.ROOT);
    }

    /// An amount for people.
    static String text(Resource resource, long amount) {
        return switch (resource) {
            case MEMORY, DISK -> Sizes.text(amount);
            case PROCESSORS -> amount % 1000 == 0 ? Long.toString(amount / 1000) : Double.toString(amount / 1000.0);
            case GPUS -> Long.toString(amount);
        };
    }
}
