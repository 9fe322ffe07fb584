package network.mycelium.containers.provider;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// Settings of containers on this node: `config/network.mycelium.containers.conf` in the node home. A change leaves
/// containers that run alone.
@ObjectClassDefinition(name = "Containers")
public @interface ContainersConfig {
    String PID = "network.mycelium.containers";

    @AttributeDefinition(
            description = "Addresses of services, a range from /8 to /24. The same on all nodes; a service keeps the"
                    + " address that it once got. Another range holds from the next start of the node"
                    + " (format: cidr)")
    String services() default "10.96.0.0/16";

    @AttributeDefinition(
            description =
                    "Addresses of this node's containers, a range of /22 or more. Another one holds from the next start of"
                            + " the node" + " (format: cidr)")
    String containers() default "10.97.0.0/16";

    @AttributeDefinition(description = "Whether containers reach what is outside of the network of services")
    boolean outward() default true;

    @AttributeDefinition(description = "The domain of services' names, as in nginx.default.svc.cluster.local")
    String domain() default "cluster.local";

    @AttributeDefinition(description = "The program that runs new containers, as runc does")
    String runtime() default "runc";

    @AttributeDefinition(description = "GiB that images may take on the disk", min = "1", max = "65536")
    int images_gigabytes() default 20;

    @AttributeDefinition(
            description = "GiB that snapshots of virtual machines may take on the disk",
            min = "0",
            max = "65536")
    int snapshots_gigabytes() default 20;

    @AttributeDefinition(description = "Registries that are spoken to without TLS, as registry.local:5000")
    String[] plain_registries() default {};

    @AttributeDefinition(description = "Registries that this node may contact, as docker.io; empty for all")
    String[] allowed_registries() default {};

    @AttributeDefinition(
            description = "Publishers whose images may run here, by their keys as `repo keygen` tells them; none for"
                    + " all. `container sign` signs an image")
    String[] image_keys() default {};

    @AttributeDefinition(
            description = "Where docker, skopeo and crane of this machine can push images to, a port of its loopback;"
                    + " 0 for nowhere",
            min = "0",
            max = "65535")
    int registry_port() default 0;
}
