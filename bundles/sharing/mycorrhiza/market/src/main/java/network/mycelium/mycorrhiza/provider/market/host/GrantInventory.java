package network.mycelium.mycorrhiza.provider.market.host;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.market.context.MarketPorts;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.Grant;
import network.mycelium.mycorrhiza.market.MarketException;
import network.mycelium.node.resources.Reservation;
import network.mycelium.node.resources.Resource;
import network.mycelium.node.resources.Resources;
import network.mycelium.node.resources.ResourcesException;

/// Reserves grants in the node's one inventory. Thread-safe.
public final class GrantInventory implements MarketPorts.Inventory {
    /// A job slot is a thread of the node, so a CPU carries a limited number of them.
    static final int SLOTS_PER_CPU = 64;

    private final Resources resources;
    private final BooleanSupplier draining;
    private final Map<String, Reservation> reservations = new ConcurrentHashMap<>();

    /// @param draining whether new grants are refused, because the node is about to be updated
    public GrantInventory(Resources resources, BooleanSupplier draining) {
        this.resources = resources;
        this.draining = draining;
    }

    /// @throws MarketException if the host has less than the amounts
    public void requireCapacity(Amounts wanted) throws MarketException {
        Amounts total = amounts(Resources.Usage::total);
        total = total.withSlots(Math.min(wanted.slots(), Math.max(1, total.milliCpus() / 1000) * SLOTS_PER_CPU));
        if (!wanted.fitsIn(total)) {
            String slots = wanted.slots() > total.slots() ? " Each CPU allows " + SLOTS_PER_CPU + " job slots." : "";
            throw new MarketException("Cannot share %s: this node %s. `node resources` shows its capacity.%s"
                    .formatted(wanted, AmountTexts.lack(wanted, total), slots));
        }
    }

    @Override
    public Amounts free() {
        return amounts(Resources.Usage::free);
    }

    private Amounts amounts(Function<Resources.Usage, Long> part) {
        Map<Resource, Resources.Usage> usage = resources.usage();
        // The settings of the inventory allow totals above the limits of Amounts.
        return new Amounts(
                Math.min(100_000_000, part.apply(usage.get(Resource.PROCESSORS))),
                Math.min(1L << 50, part.apply(usage.get(Resource.MEMORY))),
                Math.min(1L << 56, part.apply(usage.get(Resource.DISK))),
                part.apply(usage.get(Resource.GPUS)),
                0);
    }

    @Override
    public Optional<String> reserve(String grant, PeerId requester, Amounts amounts) {
        if (draining.getAsBoolean()) {
            return Optional.of("it is about to be updated");
        }
        try {
            if (!amounts.resources().isEmpty()) {
                reservations.put(grant, resources.reserve("market grant " + grant, amounts.resources()));
            }
            return Optional.empty();
        } catch (ResourcesException e) {
            return Optional.of("its own workloads use the capacity");
        } catch (IllegalStateException e) {
            return Optional.of("its inventory takes no more reservations");
        }
    }

    /// Lets the requester's deployments use the reservation of a confirmed grant.
    public void confirm(Grant grant) {
        Reservation reservation = reservations.get(grant.id());
        if (reservation != null) {
            reservation.grant(grant.request(), grant.requester().toString());
        }
    }

    /// Hands the reservation of a grant to the caller, which closes it.
    Optional<Reservation> detach(String grant) {
        return Optional.ofNullable(reservations.remove(grant));
    }

    List<String> gpus(String grant) {
        return Optional.ofNullable(reservations.get(grant))
                .map(Reservation::gpus)
                .orElse(List.of());
    }

    @Override
    public void release(String grant) {
        detach(grant).ifPresent(Reservation::close);
    }
}
