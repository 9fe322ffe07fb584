package network.mycelium.mycorrhiza.mesh;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.market.Price;

/// The receivers of a packet. Each constructor throws [IllegalArgumentException] for an invalid value.
public sealed interface Destination {
    /// Every member that runs the mesh.
    Destination ALL = new All();

    /// Every member, including the sender. A hop limit below [Information#DEFAULT_HOP_LIMIT] reaches only the members
    /// within that many links.
    record All() implements Destination {}

    /// Named members.
    ///
    /// @param members 1 to [#MAX] members; the record sorts them and removes duplicates
    record Members(List<PeerId> members) implements Destination {
        /// The most members that one packet names.
        public static final int MAX = 256;

        public Members {
            members = members.stream().distinct().sorted().toList();
            CardLimits.range("number of receivers", members.size(), 1, MAX);
        }
    }

    /// The other members whose cards list a name as an interest or as a specialization.
    record Interest(String name) implements Destination {
        public Interest {
            CardLimits.name("interest", name);
        }

        /// Whether the card lists the name.
        public boolean matches(NodeCard card) {
            return card.interests().contains(name) || card.specializations().contains(name);
        }
    }

    /// A nearby member with enough of a resource. Several members receive the packet if it meets a dead end.
    ///
    /// @param minimum the least free amount, in the resource's unit; positive
    /// @param specialization members with this specialization attract the packet four times as much; empty for none
    /// @param maxPrice the receiver needs an offer at this price or less; empty for no condition
    record Gradient(Quantity resource, double minimum, String specialization, Optional<Price> maxPrice)
            implements Destination {
        public Gradient {
            Objects.requireNonNull(resource, "resource");
            Objects.requireNonNull(maxPrice, "maxPrice");
            if (!(minimum >= 0.001 && minimum <= 1e12)) {
                throw new IllegalArgumentException("Invalid minimum %s: expected 0.001 to 1e12".formatted(minimum));
            }
            minimum = Math.round(minimum * 1000) / 1000.0;
            if (!specialization.isEmpty()) {
                CardLimits.name("specialization", specialization);
            }
        }

        /// A gradient without a specialization or a price limit.
        public Gradient(Quantity resource, double minimum) {
            this(resource, minimum, "", Optional.empty());
        }

        /// How much a card attracts the packet; 0 if it has less than the minimum.
        public double value(NodeCard card) {
            double free = resource.free(card.capacities());
            return free < minimum ? 0 : card.specializations().contains(specialization) ? 4 * free : free;
        }
    }

    /// What a [Gradient] follows.
    enum Quantity {
        /// Unused CPUs.
        CPUS,
        /// GPUs.
        GPUS,
        /// Unused memory in MiB.
        MEMORY,
        /// Unused disk space in MiB.
        STORAGE;

        private static final double MIB = 1 << 20;

        double free(NodeCard.Capacities has) {
            return switch (this) {
                case CPUS -> has.milliCpus() / 1000.0 * (1 - has.cpuUsage());
                case GPUS -> (double) has.gpus();
                case MEMORY -> has.memoryBytes() / MIB * (1 - has.memoryUsage());
                case STORAGE -> has.storageBytes() / MIB * (1 - has.storageUsage());
            };
        }
    }
}
