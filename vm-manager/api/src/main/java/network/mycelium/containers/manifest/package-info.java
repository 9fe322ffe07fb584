/// How `deploy --file` and `undeploy --file` reach the component that handles Kubernetes manifests.
@Export
@Version("1.0.0")
package network.mycelium.containers.manifest;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
