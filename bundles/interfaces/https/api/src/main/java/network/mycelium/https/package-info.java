/// HTTPS listeners for components that serve the API of another product. The entry point is
/// [HttpsServers][network.mycelium.https.HttpsServers].
@Export
@Version("1.0.0")
package network.mycelium.https;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
