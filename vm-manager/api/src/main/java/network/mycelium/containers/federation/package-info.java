/// Services that this network shares with other networks.
@Export
@Version("1.0.0")
package network.mycelium.containers.federation;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
