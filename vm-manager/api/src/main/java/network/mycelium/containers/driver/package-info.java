/// Task drivers: how a node runs one replica of a deployment.
@Export
@Version("1.0.0")
package network.mycelium.containers.driver;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
