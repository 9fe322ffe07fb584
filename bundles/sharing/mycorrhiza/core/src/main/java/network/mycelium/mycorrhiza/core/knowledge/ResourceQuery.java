package network.mycelium.mycorrhiza.core.knowledge;

import java.util.Locale;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.mesh.Information;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.support.json.Fields;

/// The payload of a `resource_discovery` packet.
///
/// @param seeking such as `gpu_compute`, `cpus` or `memory_capacity`
/// @param quantity in GPUs, CPUs, MiB or job slots
public record ResourceQuery(String seeking, double quantity) {
    /// @throws IllegalArgumentException if the payload is invalid
    public static ResourceQuery of(Information information) {
        Fields fields = Fields.lenient(information.fields());
        String seeking = fields.text("seeking", "");
        if (seeking.isEmpty() || seeking.length() > NodeCard.MAX_NAME) {
            throw fields.fault("seeking", "expected a resource such as cpus, gpus, memory, disk or slots");
        }
        fields.text("task_type", "");
        return new ResourceQuery(seeking, fields.real("quantity", 1, 0.001, 1e12));
    }

    /// How much of the sought resource the amounts have; 0 if the market has no such resource.
    public double available(Amounts amounts) {
        String name = seeking.toLowerCase(Locale.ROOT);
        if (name.contains("gpu")) {
            return (double) amounts.gpus();
        } else if (name.contains("cpu") || name.contains("comput")) {
            return amounts.cpus();
        } else if (name.contains("memory")) {
            return (double) (amounts.memoryBytes() >> 20);
        } else if (name.contains("disk") || name.contains("storage")) {
            return (double) (amounts.diskBytes() >> 20);
        }
        return name.contains("slot") || name.contains("queue") ? (double) amounts.slots() : 0;
    }
}
