/// Alerts, acknowledgements and silences.
@Export
@Version("1.0.0")
package network.mycelium.telemetry.alert;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
