/// The network map, and packets between members.
@Export
@Version("1.0.0")
package network.mycelium.mycorrhiza.mesh;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
