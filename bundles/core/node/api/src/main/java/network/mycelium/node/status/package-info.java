/// What a bundle tells of itself: a line in `node status`, and a few words to the network.
@Export
@Version("1.2.0")
package network.mycelium.node.status;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
