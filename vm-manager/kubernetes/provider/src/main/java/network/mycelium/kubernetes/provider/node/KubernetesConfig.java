package network.mycelium.kubernetes.provider.node;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// The settings of `network.mycelium.kubernetes`.
@ObjectClassDefinition(name = "Kubernetes API")
@interface KubernetesConfig {
    String PID = "network.mycelium.kubernetes";

    @AttributeDefinition(description = "Address to listen on, always with TLS")
    String host() default "127.0.0.1";

    @AttributeDefinition(
            description = "Port to listen on; 0 selects a free port, shown by `kubernetes status`",
            min = "0",
            max = "65535")
    int port() default 6443;

    @AttributeDefinition(
            description = "Maximum size of all objects as JSON, in MiB; every node keeps them in memory",
            min = "1",
            max = "48")
    int max_mib() default 32;
}
