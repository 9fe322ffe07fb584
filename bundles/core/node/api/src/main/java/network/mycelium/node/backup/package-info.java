/// What a bundle has a say in when its node is backed up: which files of the node home are copied otherwise than they
/// lie there, or not at all.
///
/// Without a word of anybody a backup has the directories `config`, `state` and `data`. A directory in them that has a
/// file `CACHEDIR.TAG` is a cache, which only a full backup has. One that has a file `.nobackup` is in none.
@Export
@Version("1.2.0")
package network.mycelium.node.backup;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
