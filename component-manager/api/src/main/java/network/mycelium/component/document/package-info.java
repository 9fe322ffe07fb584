/// Reads the YAML and JSON files that operators write.
@Export
@Version("1.1.0")
package network.mycelium.component.document;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
