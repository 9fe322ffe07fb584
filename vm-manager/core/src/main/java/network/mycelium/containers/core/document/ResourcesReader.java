package network.mycelium.containers.core.document;

import java.util.List;
import java.util.regex.Pattern;
import network.mycelium.containers.core.Requests;
import network.mycelium.containers.core.Resources;
import network.mycelium.support.json.Fields;

/// Reads the field `resources`. A request that is absent equals its limit.
final class ResourcesReader {
    private static final String MEMORY = "memoryMiB";
    private static final String PROCESSORS = "processors";
    private static final long MOST_MEMORY = 1L << 30;
    private static final int MOST_PROCESSORS = 4096;
    private static final int USUAL_PROCESSES = 1024;
    private static final Pattern DEVICE = Pattern.compile("gpu(:\\d{1,3})?|/dev/[A-Za-z0-9][A-Za-z0-9/_-]{0,99}");

    private ResourcesReader() {}

    static Resources read(Fields fields, boolean isVm) {
        List<String> devices = fields.texts("devices", 16);
        for (String device : devices) {
            if (!DEVICE.matcher(device).matches() || device.contains("..")) {
                throw fields.fault("devices", Fields.shown(device) + " is neither gpu nor a path below /dev");
            }
        }
        boolean isUnlimited = fields.isText(MEMORY, "unlimited");
        if (isVm && (isUnlimited || fields.has("requests"))) {
            throw fields.fault(isUnlimited ? MEMORY : "requests", "a VM has a fixed size, which its node reserves");
        }
        int usual = isVm ? MachineReader.USUAL_MEMORY : DeploymentReader.USUAL_MEMORY;
        long memory = isUnlimited ? 0 : fields.whole(MEMORY, usual, 4, MOST_MEMORY);
        double processors = fields.real(PROCESSORS, 0, 0, MOST_PROCESSORS);
        var resources = new Resources(
                memory,
                processors,
                fields.number("processes", USUAL_PROCESSES, 1, 1 << 22),
                devices,
                requests(fields.object("requests"), memory, processors));
        fields.done();
        return resources;
    }

    private static Requests requests(Fields fields, long memory, double processors) {
        var requests = new Requests(
                fields.whole(MEMORY, memory, 0, MOST_MEMORY), fields.real(PROCESSORS, processors, 0, MOST_PROCESSORS));
        if (memory > 0 && requests.memoryMiB() > memory) {
            throw fields.fault(MEMORY, "this exceeds the limit of %d MiB: raise resources.memoryMiB".formatted(memory));
        }
        if (processors > 0 && requests.processors() > processors) {
            throw fields.fault(PROCESSORS, "this exceeds the limit: raise resources.processors");
        }
        fields.done();
        return requests;
    }
}
