package network.mycelium.mycorrhiza.mesh;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/// The health of the network, computed from the map.
///
/// @param terms the score of each term, from 0 to 1; higher is better
/// @param weakest the term with the lowest score; of equal ones, the first
/// @param reason what lowers that term, such as `without elm, ash is cut off`
/// @param advice what the operator can do about it; empty if no term is below 0.95
public record NetworkHealth(Map<Term, Double> terms, Term weakest, String reason, String advice) {
    /// A part of the health.
    public enum Term {
        /// The share of pairs of nodes that a path joins.
        CONNECTIVITY(0.25),
        /// The share of pairs of nodes that two independent paths join.
        REDUNDANCY(0.20),
        /// Falls with the mean round trip of the links.
        LATENCY(0.15),
        /// The unused share of the bandwidth of all links.
        THROUGHPUT(0.15),
        /// Falls when nodes use more than 80 % of a resource.
        RESOURCE_UTILIZATION(0.15),
        /// Falls when this node's trust in the members is low or uneven.
        TRUST_DISTRIBUTION(0.10),
        /// The share of messages that the links deliver. It has no weight.
        INFORMATION_FLOW_RATE(0),
        /// How evenly the nodes share the traffic. It has no weight.
        LOAD_BALANCE(0);

        private final double weight;

        Term(double weight) {
            this.weight = weight;
        }

        /// The term's share of [NetworkHealth#overall].
        public double weight() {
            return weight;
        }

        /// The name in JSON, such as `resource_utilization`.
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// @throws IllegalArgumentException if a term is missing or not from 0 to 1
    public NetworkHealth {
        for (Term term : Term.values()) {
            CardLimits.share(term.text(), terms.getOrDefault(term, Double.NaN));
        }
        terms = Collections.unmodifiableMap(new EnumMap<>(terms));
    }

    /// The weighted sum of the terms, from 0 to 1.
    public double overall() {
        return Math.min(
                1,
                terms.entrySet().stream()
                        .mapToDouble(one -> one.getKey().weight() * one.getValue())
                        .sum());
    }
}
