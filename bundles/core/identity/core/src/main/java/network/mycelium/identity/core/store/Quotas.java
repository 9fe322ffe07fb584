package network.mycelium.identity.core.store;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import network.mycelium.identity.core.document.Compaction;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.member.MemberBody;
import network.mycelium.identity.core.member.Renewal;
import network.mycelium.identity.core.state.Alarm;
import network.mycelium.identity.core.state.Limits;
import network.mycelium.identity.core.state.Usage;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;

/// Decides which registers count when an owner exceeds its quota: those with the lowest hashes. The order of arrival
/// therefore does not matter.
final class Quotas {
    private static final String OTHER = "other";

    /// One quota.
    ///
    /// @param operator empty for the kinds that take several signatures
    record Owner(Optional<Key> operator, String kinds) {
        static Owner of(Key operator, String kind) {
            boolean apart = kind.equals(MemberBody.KIND) || kind.equals(Renewal.KIND) || kind.equals(Compaction.KIND);
            return new Owner(Optional.of(operator), apart ? kind : OTHER);
        }

        static Owner shared(String kind) {
            return new Owner(Optional.empty(), kind.equals(Compaction.KIND) ? kind : OTHER);
        }

        int limit() {
            return switch (kinds) {
                case OTHER -> Limits.OTHERS;
                case Compaction.KIND -> Limits.COMPACTIONS;
                default -> Limits.MEMBERS;
            };
        }

        /// The limit of format 2. So many registers count whatever their size, so that its stores open whole.
        int formerLimit() {
            if (!kinds.equals(OTHER)) {
                return limit();
            }
            return operator.isPresent() ? Limits.FORMER_OTHERS : Limits.FORMER_SHARED;
        }
    }

    private record Slot(Register register, int bytes) {}

    private static final class Share {
        final TreeMap<Hash, Slot> slots = new TreeMap<>();
        final Map<String, Integer> ofKind = new HashMap<>();
        Set<Register> beyond = Set.of();
        long bytes;

        /// @param slot null to remove the register
        /// @return the registers that began or ceased to count
        Set<Register> set(Owner owner, Hash hash, Slot slot) {
            Slot before = slot == null ? slots.remove(hash) : slots.put(hash, slot);
            count(before, -1);
            count(slot, 1);
            Set<Register> was = beyond;
            beyond = beyond(owner);
            Set<Register> touched = new HashSet<>(was);
            touched.addAll(beyond);
            touched.removeIf(register -> was.contains(register) && beyond.contains(register));
            return touched;
        }

        private void count(Slot slot, int sign) {
            if (slot != null) {
                bytes += (long) sign * slot.bytes;
                ofKind.merge(slot.register.kind(), sign, (a, b) -> a + b == 0 ? null : a + b);
            }
        }

        /// Few registers are ever beyond a limit, because they are proposals then, which have their own limit.
        private Set<Register> beyond(Owner owner) {
            Set<Register> all = new HashSet<>();
            long size = bytes;
            for (Slot last : slots.descendingMap().values()) {
                if (fits(owner, slots.size() - all.size(), size)) {
                    break;
                }
                all.add(last.register);
                size -= last.bytes;
            }
            return all;
        }
    }

    private final Map<Owner, Share> shares = new HashMap<>();

    private static boolean fits(Owner owner, int count, long bytes) {
        return count <= owner.formerLimit() || count <= owner.limit() && bytes <= Limits.QUOTA_BYTES;
    }

    private Share share(Owner owner) {
        Share share = shares.get(owner);
        return share == null ? new Share() : share;
    }

    /// Charges a register to exactly these owners.
    ///
    /// @param after bytes by owner
    /// @return the registers that began or ceased to count
    Collection<Register> assign(Register register, Hash hash, Map<Owner, Integer> before, Map<Owner, Integer> after) {
        List<Register> touched = new ArrayList<>();
        for (Owner owner : before.keySet()) {
            if (!after.containsKey(owner)) {
                touched.addAll(shares.get(owner).set(owner, hash, null));
            }
        }
        after.forEach((owner, bytes) -> {
            if (!bytes.equals(before.get(owner))) {
                touched.addAll(
                        shares.computeIfAbsent(owner, o -> new Share()).set(owner, hash, new Slot(register, bytes)));
            }
        });
        return touched;
    }

    boolean counts(Owner owner, Register register, Hash hash) {
        Share share = shares.get(owner);
        return share != null && share.slots.containsKey(hash) && !share.beyond.contains(register);
    }

    /// The limit that a statement of this size would exceed, as text.
    Optional<String> shortage(Owner owner, Register register, int bytes) {
        Share share = share(owner);
        Slot known = share.slots.get(register.hash());
        int count = share.slots.size() + (known == null ? 1 : 0);
        if (count > owner.limit() && (known == null || share.beyond.contains(register))) {
            return Optional.of("%d of %d objects".formatted(share.slots.size(), owner.limit()));
        }
        long growth = bytes - (known == null ? 0L : known.bytes);
        if (growth > 0 && !fits(owner, count, share.bytes + growth)) {
            return Optional.of("%d of %d KiB".formatted(share.bytes >> 10, Limits.QUOTA_BYTES >> 10));
        }
        int ofKind = share.ofKind.getOrDefault(register.kind(), 0);
        return known == null && owner.kinds().equals(OTHER) && ofKind >= Limits.OF_KIND
                ? Optional.of("%d of %d objects of kind %s".formatted(ofKind, Limits.OF_KIND, register.kind()))
                : Optional.empty();
    }

    /// Whether nodes of format 2 would drop a register if this one were added.
    boolean exceedsFormerLimit(Owner owner, Register register) {
        Share share = share(owner);
        return owner.kinds().equals(OTHER)
                && share.slots.size() >= owner.formerLimit()
                && !share.slots.containsKey(register.hash());
    }

    List<Usage> usage() {
        List<Usage> all = new ArrayList<>();
        shares.forEach((owner, share) -> all.add(new Usage(
                owner.operator(), owner.kinds(), share.slots.size(), owner.limit(), share.bytes, Limits.QUOTA_BYTES)));
        return all;
    }

    /// The limits of which nine tenths are used.
    List<Alarm> alarms() {
        List<Alarm> alarms = new ArrayList<>();
        shares.forEach((owner, share) -> {
            boolean other = owner.kinds().equals(OTHER);
            String objects = other ? "objects" : "objects of kind " + owner.kinds();
            alarms.add(new Alarm.Quota(owner.operator(), objects, share.slots.size(), owner.limit()));
            alarms.add(new Alarm.Quota(owner.operator(), "KiB", share.bytes >> 10, Limits.QUOTA_BYTES >> 10));
            if (other) {
                share.ofKind.forEach((kind, count) -> alarms.add(
                        new Alarm.Quota(owner.operator(), "objects of kind " + kind, count, Limits.OF_KIND)));
            }
        });
        alarms.removeIf(alarm -> alarm instanceof Alarm.Quota quota && quota.used() * 10 < quota.of() * 9);
        return alarms;
    }
}
