/// The api of the order service.
@Export
@Version("1.0.0")
package orders;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
