/// From evidence to a standing, as a pure function: the same evidence at the same time gives the same standing on every
/// machine.
///
/// ```
/// score        from 0.5, for each piece of evidence in its order:
///              correct +0.01, wrong -0.05, absent -0.02, never below 0 nor above 1
/// terms        for each aspect (good + 1) / (good + bad + 2), where what is older counts less:
///              what went well halves in 30 days, what did not in 90; absence is 0.4 of a failure
/// lower bound  sum of the weighted terms - 1.645 standard deviations of it; at most the sponsor's
/// ```
///
/// Invariants: each value is from 0 to 1; positive evidence never lowers a value, and negative evidence never raises
/// one; a newcomer's lower bound is below that of a subject with a good record.
package network.mycelium.trust.core;
