package network.mycelium.component.state;

import java.io.IOException;

/// This node may not use or pass on the state of an instance now. The message says why.
public final class StateUnavailableException extends IOException {
    private static final long serialVersionUID = 1L;

    public StateUnavailableException(String message) {
        super(message);
    }
}
