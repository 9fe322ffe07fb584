/// Which network this node belongs to ([NetworkIdentity]), what its members have signed for all of it
/// ([Statements]) or for some of them alone ([SealedStatements]), and who may ([Charters]). What whoever has the
/// validators decide needs is [Quorum].
@Export
@Version("3.8.0")
package network.mycelium.identity;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
