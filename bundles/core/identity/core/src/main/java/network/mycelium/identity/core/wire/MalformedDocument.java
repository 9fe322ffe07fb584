package network.mycelium.identity.core.wire;

/// Bytes that are not a document, are not in canonical form, or exceed a limit. It is the only exception that a parser
/// of this module throws. A caller that reads from a peer drops that document and continues.
public final class MalformedDocument extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    public MalformedDocument(String message) {
        super(message);
    }
}
