package network.mycelium.containers.provider.volume.network;

import java.io.IOException;

/// What a container needs is on another node alone, which may run it.
public final class ElsewhereException extends IOException {
    private static final long serialVersionUID = 1L;

    public ElsewhereException(String message) {
        super(message);
    }
}
