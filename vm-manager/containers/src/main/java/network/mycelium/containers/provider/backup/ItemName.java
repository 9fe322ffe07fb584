package network.mycelium.containers.provider.backup;

import java.io.IOException;
import network.mycelium.support.json.Fields;

/// Names an item of this component: `KIND/NAME`, or `KIND/NAME/COPY`.
///
/// @param name of the volume, the VM's deployment, or the node that has the images
/// @param copy tells local volumes of one name apart: the replica's number from 2, or the node if none is bound
record ItemName(Kind kind, String name, String copy) {
    /// In the order in which they are restored.
    enum Kind {
        IMAGES,
        NETWORK,
        REPLICATED,
        VOLUME,
        DISK
    }

    static ItemName parse(String text) throws IOException {
        String[] parts = text.split("/", 3);
        for (Kind kind : Kind.values()) {
            if (parts.length > 1
                    && parts[0].equals(Fields.word(kind))
                    && parts[1].matches("\\w[\\w.-]*|[\\w.-]+-\\w+")) {
                return new ItemName(kind, parts[1], parts.length == 3 ? parts[2] : "");
            }
        }
        throw new IOException("this release does not know the item " + text);
    }

    static ItemName ofReplica(Kind kind, String name, int replica) {
        return new ItemName(kind, name, replica == 0 ? "" : Integer.toString(replica + 1));
    }

    /// From 0.
    int replica() {
        return copy.matches("\\d{1,6}") ? Integer.parseInt(copy) - 1 : 0;
    }

    @Override
    public String toString() {
        return Fields.word(kind) + "/" + name + (copy.isEmpty() ? "" : "/" + copy);
    }
}
