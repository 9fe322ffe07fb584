/// The api of __name__. After a release, raise the minor version for an addition and the major for a breaking change.
@Export
@Version("1.0.0")
package __name__;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
