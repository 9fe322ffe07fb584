package network.mycelium.containers.core.document;

import java.util.List;
import java.util.Map;
import network.mycelium.containers.core.Driver;
import network.mycelium.support.json.Fields;

/// Reads the fields `driver` and `driverOptions`.
final class DriverReader {
    /// The node cannot provide these to the task of another bundle, so it refuses them.
    private static final List<String> BUILT_IN_ONLY =
            List.of("machine", "volumes", "config", "secrets", "health", Document.IMAGE_VOLUMES, Document.IMAGE_HEALTH);

    private DriverReader() {}

    static Driver read(Fields fields) {
        String implied = fields.has("machine") ? Driver.VM : Driver.CONTAINER;
        String name = DeploymentReader.name(fields, "driver", implied);
        if (Driver.isBuiltIn(name)) {
            if (!name.equals(implied)) {
                throw fields.fault("driver", "the driver is vm if the field \"machine\" is present, and only then");
            }
            if (fields.has("driverOptions")) {
                throw fields.fault("driverOptions", "the driver %s has no options".formatted(name));
            }
            return new Driver(name, Map.of());
        }
        for (String field : BUILT_IN_ONLY) {
            if (fields.has(field)) {
                throw fields.fault(field, "the driver %s does not support this field".formatted(name));
            }
        }
        if (fields.truth("singleton", false)) {
            throw fields.fault("singleton", "the driver %s does not support fencing".formatted(name));
        }
        return new Driver(name, fields.pairs("driverOptions", DeploymentReader.MOST_ITEMS));
    }
}
