package network.mycelium.trust;

/// A rated aspect of a subject, and its weight in the [Standing].
public enum Aspect {
    /// Is there, and does what it took on.
    RELIABILITY(0.4),
    /// What it says is so: results, reports, what a bundle claims to do.
    ACCURACY(0.3),
    /// Gives others what they need: storage, work, bandwidth.
    CONTRIBUTION(0.2),
    /// Keeps to what was signed and agreed.
    COMPLIANCE(0.1);

    private final double weight;

    Aspect(double weight) {
        this.weight = weight;
    }

    /// Its share; all together are 1.
    public double weight() {
        return weight;
    }
}
