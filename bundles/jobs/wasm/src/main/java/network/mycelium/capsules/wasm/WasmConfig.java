package network.mycelium.capsules.wasm;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// The settings of `network.mycelium.wasm`. A change applies to the next run.
@ObjectClassDefinition(name = "Wasm jobs")
@interface WasmConfig {
    @AttributeDefinition(
            description = "Seconds for which a worker waits for another run of the same module and submitter",
            min = "0",
            max = "86400")
    int idle_seconds() default 60;

    @AttributeDefinition(description = "Maximum number of idle workers", min = "0", max = "1024")
    int max_idle_workers() default 8;

    @AttributeDefinition(description = "Disk space for compiled modules, in MiB", min = "1", max = "1048576")
    int cache_mib() default 256;
}
