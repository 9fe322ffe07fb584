package network.mycelium.capsules.core.job;

/// What a verified run has shown about a runner.
public enum Conduct {
    /// It signed the accepted outcome.
    AGREED,
    /// It signed another outcome, or one that it had not committed to.
    WRONG,
    /// It committed to an outcome and did not reveal it.
    ABSENT
}
