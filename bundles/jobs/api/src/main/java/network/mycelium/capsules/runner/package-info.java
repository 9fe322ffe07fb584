/// The services that run each kind of program.
@Export
@Version("1.3.0")
package network.mycelium.capsules.runner;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
