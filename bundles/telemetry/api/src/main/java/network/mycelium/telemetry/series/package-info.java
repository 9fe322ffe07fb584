/// Time series and PromQL queries. All times are milliseconds since 1970.
@Export
@Version("1.0.0")
package network.mycelium.telemetry.series;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
