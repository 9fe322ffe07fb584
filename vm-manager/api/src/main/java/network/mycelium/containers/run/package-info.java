/// Containers that run once on this node, outside any deployment.
@Export
@Version("1.1.0")
package network.mycelium.containers.run;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
