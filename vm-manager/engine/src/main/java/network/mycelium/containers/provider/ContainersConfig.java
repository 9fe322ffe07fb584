package network.mycelium.containers.provider;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// Settings of containers on this node: `config/network.mycelium.containers.conf` in the node home. A change leaves
/// containers that run alone.
@ObjectClassDefinition(name = "Containers")
public @interface ContainersConfig {
    String PID = "network.mycelium.containers";

    @AttributeDefinition(
            description = "Address range of services, from /8 to /24. It must be equal on all nodes. A service keeps"
                    + " its address. A change applies at the next start of the node"
                    + " (format: cidr)")
    String services() default "10.96.0.0/16";

    @AttributeDefinition(
            description =
                    "Address range of this node's containers, /22 or larger. A change applies at the next start of"
                            + " the node" + " (format: cidr)")
    String containers() default "10.97.0.0/16";

    @AttributeDefinition(description = "Whether containers may open connections outside the service network")
    boolean outward() default true;

    @AttributeDefinition(description = "DNS suffix of services, as in nginx.default.svc.cluster.local")
    String domain() default "cluster.local";

    @AttributeDefinition(description = "OCI runtime for new containers")
    String runtime() default "runc";

    @AttributeDefinition(description = "Disk quota for images, in GiB", min = "1", max = "65536")
    int images_gigabytes() default 20;

    @AttributeDefinition(description = "Disk quota for VM snapshots, in GiB", min = "0", max = "65536")
    int snapshots_gigabytes() default 20;

    @AttributeDefinition(description = "Registries to contact without TLS, such as registry.local:5000")
    String[] plain_registries() default {};

    @AttributeDefinition(description = "Registries that this node may contact, such as docker.io; empty for all")
    String[] allowed_registries() default {};

    @AttributeDefinition(
            description = "Registries to ask first, each as [REGISTRY=]HOST[/PATH]. The default REGISTRY is docker.io")
    String[] registry_mirrors() default {};

    @AttributeDefinition(
            description = "Proxy for registries, as http://HOST:PORT; empty for HTTPS_PROXY and HTTP_PROXY. NO_PROXY"
                    + " lists the exceptions")
    String registry_proxy() default "";

    @AttributeDefinition(
            description = "Credential helpers, each as REGISTRY=NAME for the program docker-credential-NAME in PATH")
    String[] registry_helpers() default {};

    @AttributeDefinition(description = "PEM files or directories with CAs of registries, in addition to the host's")
    String[] registry_ca_files() default {};

    @AttributeDefinition(
            description = "Public keys, from `repo keygen`, of the publishers whose images may run here; empty for"
                    + " all. `container sign` signs an image")
    String[] image_keys() default {};

    @AttributeDefinition(
            description =
                    "Loopback port to which docker, skopeo and crane on this host can push images;" + " 0 disables it",
            min = "0",
            max = "65535")
    int registry_port() default 0;
}
