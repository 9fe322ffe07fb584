package network.mycelium.component.director.instance;

import java.util.Map;
import java.util.TreeMap;
import network.mycelium.component.Directive.Needs;
import network.mycelium.component.director.member.Offer;
import network.mycelium.component.director.statement.InstanceCodec;

/// What instances take of one node. One thread at a time.
final class Reserved {
    /// Of instances on one node, so that all of them find room in its report.
    static final int MAX_INSTANCES = 110;

    /// The limit of older versions, which holds for all nodes while one of those is in the network.
    static final int MAX_INSTANCES_MIXED = 100;

    /// Of all instances together. During an update a node runs more containers, and each needs an address.
    static final int MAX_REPLICAS = 200;

    private final int mostInstances;
    private int replicas;

    private final Offer offer;
    private long memory;
    private long processors;
    private final Map<String, Integer> devices = new TreeMap<>();
    private int instances;

    Reserved(Offer offer, int mostInstances) {
        this.mostInstances = mostInstances;
        this.offer = offer;
    }

    /// Adds the first replica of an instance.
    void add(Needs needs) {
        instances++;
        change(needs, 1);
    }

    void remove(Needs needs) {
        instances--;
        change(needs, -1);
    }

    /// Adds further replicas of an instance, or removes them if `times` is negative.
    void change(Needs needs, int times) {
        memory += times * needs.memoryMiB();
        processors += (long) times * InstanceCodec.thousandths(needs.processors());
        needs.devices().forEach((name, count) -> devices.merge(name, times * count, Integer::sum));
        replicas += times;
    }

    /// Whether the first replica of an instance fits.
    boolean fits(Needs needs) {
        return instances < mostInstances && fitsMore(needs, 1);
    }

    /// Whether so many further replicas of an instance fit.
    boolean fitsMore(Needs needs, int times) {
        return replicas + times <= MAX_REPLICAS
                && memory + times * needs.memoryMiB() <= offer.memoryMiB()
                && processors + (long) times * InstanceCodec.thousandths(needs.processors()) <= offer.processors()
                && needs.devices().entrySet().stream()
                        .allMatch(one -> hasDevices(one.getKey(), times * one.getValue()));
    }

    private boolean hasDevices(String name, int count) {
        return freeDevices(name) >= count;
    }

    private int freeDevices(String name) {
        return offer.devices().getOrDefault(name, 0) - devices.getOrDefault(name, 0);
    }

    /// Why that does not fit, with what is asked and what there is; empty if it does.
    String lack(Needs needs) {
        return instances >= mostInstances
                ? "has %d instances, the most that a node takes".formatted(instances)
                : lackForMore(needs);
    }

    /// The same for a further replica of an instance.
    String lackForMore(Needs needs) {
        if (replicas >= MAX_REPLICAS) {
            return "has %d replicas, the most that a node takes".formatted(replicas);
        }
        if (memory + needs.memoryMiB() > offer.memoryMiB()) {
            return "needs %d MiB of memory, and %d of %d are free"
                    .formatted(needs.memoryMiB(), Math.max(0, offer.memoryMiB() - memory), offer.memoryMiB());
        }
        if (processors + InstanceCodec.thousandths(needs.processors()) > offer.processors()) {
            return "needs %s CPUs, and %s of %s are free"
                    .formatted(
                            shown(InstanceCodec.thousandths(needs.processors())),
                            shown(Math.max(0, offer.processors() - processors)),
                            shown(offer.processors()));
        }
        return needs.devices().entrySet().stream()
                .filter(one -> !hasDevices(one.getKey(), one.getValue()))
                .map(one -> "needs %d %s, and %d of %d are free"
                        .formatted(
                                one.getValue(),
                                one.getKey(),
                                Math.max(0, freeDevices(one.getKey())),
                                offer.devices().getOrDefault(one.getKey(), 0)))
                .findFirst()
                .orElse("");
    }

    private static String shown(long thousandths) {
        return thousandths % 1000 == 0 ? Long.toString(thousandths / 1000) : Double.toString(thousandths / 1000.0);
    }
}
