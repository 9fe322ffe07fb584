package network.mycelium.capsules.wasm.rewrite;

/// A module that is malformed or outside the profile. The message is for the user.
public final class InvalidModuleException extends Exception {
    private static final long serialVersionUID = 1;

    InvalidModuleException(String message) {
        super(message);
    }
}
