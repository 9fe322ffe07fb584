/// Settings as bundles describe them (OSGi Compendium 105, Metatype): what there is, and what each takes.
@Export
@Version("1.3.0")
package network.mycelium.node.setting;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
