package network.mycelium.ipfs.content;

import java.io.IOException;

/// A chain of names is longer than [Names#MAX_DEPTH], as a cycle is.
public final class NameLoopException extends IOException {
    private static final long serialVersionUID = 1;

    NameLoopException(String path) {
        super("could not resolve name: %s leads through more than %d names".formatted(path, Names.MAX_DEPTH));
    }
}
