/// What a network agrees on. [Coordination][network.mycelium.spores.Coordination] has ordered keys that all nodes see
/// alike, with transactions and watches. A [Session][network.mycelium.spores.Session] has keys that end with it, locks
/// and elections.
@Export
@Version("1.1.0")
package network.mycelium.spores;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
