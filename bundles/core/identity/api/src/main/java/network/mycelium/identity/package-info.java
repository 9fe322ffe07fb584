/// The network that this node belongs to ([NetworkIdentity]), the statements that members have signed for all members
/// ([Statements]) or for some ([SealedStatements]), and who may sign them ([Charters]). A consensus engine uses
/// [Quorum].
@Export
@Version("3.14.0")
package network.mycelium.identity;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
