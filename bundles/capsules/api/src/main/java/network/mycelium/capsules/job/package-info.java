/// Jobs that run on the network.
@Export
@Version("1.0.0")
package network.mycelium.capsules.job;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
