/// Jobs that run on this node or on other members.
@Export
@Version("1.0.0")
package network.mycelium.capsules.job;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
