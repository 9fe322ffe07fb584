package network.mycelium.capsules;

/// A capsule was refused or is unavailable. The message is a sentence for the user.
public final class CapsuleException extends Exception {
    private static final long serialVersionUID = 1;

    /// Why the operation failed.
    public enum Reason {
        /// The encoding or the signature is wrong, or the capsule contradicts its parents.
        INVALID,
        /// The capsule belongs to another network.
        OTHER_NETWORK,
        /// The signer is not known as a member.
        NOT_A_MEMBER,
        /// The signer's membership was revoked.
        REVOKED,
        /// An ancestor is unavailable.
        MISSING_ANCESTOR,
        /// The capsule or name is unknown.
        NOT_FOUND,
        /// The state of a name does not allow the change.
        CONFLICT,
        /// The disk is full or failed.
        STORAGE
    }

    private final Reason reason;

    public CapsuleException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public CapsuleException(Reason reason, String message, Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
