/// The market for spare capacity.
@Export
@Version("1.2.0")
package network.mycelium.mycorrhiza.market;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
