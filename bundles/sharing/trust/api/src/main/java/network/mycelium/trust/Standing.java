package network.mycelium.trust;

import java.util.Map;

/// How far somebody can be relied on. All values are from 0 to 1.
///
/// @param score begins at 0.5, and moves with each evidence: it orders, and proves nothing
/// @param terms for each aspect the expected share of what goes well, by the evidence of the last months
/// @param lowerBound the minimum of the weighted terms at 95 % confidence, capped by the sponsor's lower bound. Use it
///     to grant privileges, because it is low for an unknown subject
/// @param evidence how many pieces of it there are
public record Standing(double score, Map<Aspect, Double> terms, double lowerBound, int evidence) {}
