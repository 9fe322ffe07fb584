/// Signed, immutable records, and the links between them.
@Export
@Version("1.1.0")
package network.mycelium.capsules;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
