package network.mycelium.spores.core.latent;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.spores.service.Directory;
import network.mycelium.spores.service.Health;
import network.mycelium.spores.service.Service;

/// What a member tells of itself. Lists have the newest first; what is over a limit is cut off by [#limited], and
/// refused from others.
///
/// @param number grows with each change
/// @param said by its clock, in milliseconds: to show, and to find what is impossible; it decides nothing
/// @param locations where it is reached
/// @param health from 0, unable, to 100
/// @param usage what it uses of its own
/// @param lastRead when it last answered a question from its records, by its clock; 0 for never
/// @param lastWrite when it last took a record of others
/// @param presence how it was there in the time that it speaks of
/// @param processedMiB how much went through it in that time
/// @param opinions what it thinks of others that it dealt with
/// @param rhizomorphs the semi-nodes that it serves
/// @param offers its services
public record LatentRecord(
        long number,
        long said,
        List<Multiaddr> locations,
        int health,
        Usage usage,
        long lastRead,
        long lastWrite,
        Attendance presence,
        long processedMiB,
        List<Opinion> opinions,
        List<PeerId> rhizomorphs,
        List<Offer> offers) {
    public static final int MAX_LOCATIONS = 8;
    public static final int MAX_LOCATION = 128;
    public static final int MAX_OPINIONS = 16;
    public static final int MAX_RHIZOMORPHS = 16;
    public static final int MAX_PERCENT = 100;
    public static final long MAX_VOLUME = 1L << 40;

    /// Percent of its CPUs, memory and disk.
    public record Usage(int processors, int memory, int disk) {}

    /// @param trust from 0 to 100
    public record Opinion(PeerId peer, int trust) {}

    /// A service, and how it stands with it.
    public record Offer(Service service, Health health) {}

    public LatentRecord {
        locations = List.copyOf(locations);
        opinions = List.copyOf(opinions);
        rhizomorphs = List.copyOf(rhizomorphs);
        offers = List.copyOf(offers);
    }

    /// Without what is over a limit: the oldest. Services are checked when they are registered.
    public LatentRecord limited() {
        return new LatentRecord(
                number,
                said,
                locations.stream()
                        .filter(one -> one.bytes().length <= MAX_LOCATION)
                        .limit(MAX_LOCATIONS)
                        .toList(),
                Math.clamp(health, 0, MAX_PERCENT),
                new Usage(
                        Math.clamp(usage.processors, 0, MAX_PERCENT),
                        Math.clamp(usage.memory, 0, MAX_PERCENT),
                        Math.clamp(usage.disk, 0, MAX_PERCENT)),
                lastRead,
                lastWrite,
                presence.limited(),
                Math.clamp(processedMiB, 0, MAX_VOLUME),
                opinions.stream().limit(MAX_OPINIONS).toList(),
                rhizomorphs.stream().limit(MAX_RHIZOMORPHS).toList(),
                offers);
    }

    LatentRecord as(long newNumber, long now) {
        return new LatentRecord(
                newNumber,
                now,
                locations,
                health,
                usage,
                Math.min(lastRead, now),
                Math.min(lastWrite, now),
                presence,
                processedMiB,
                opinions,
                rhizomorphs,
                offers);
    }

    private record Field(String name, boolean within) {}

    /// Which fields have what they may not have, for people; empty if none has.
    String overLimits() {
        return Stream.of(
                        new Field(
                                "locations",
                                locations.size() <= MAX_LOCATIONS
                                        && locations.stream().allMatch(one -> one.bytes().length <= MAX_LOCATION)),
                        new Field("health", isPercent(health)),
                        new Field(
                                "usage",
                                isPercent(usage.processors) && isPercent(usage.memory) && isPercent(usage.disk)),
                        new Field("presence", presence.isWithinLimits()),
                        new Field("volume", processedMiB >= 0 && processedMiB <= MAX_VOLUME),
                        new Field(
                                "opinions",
                                opinions.size() <= MAX_OPINIONS
                                        && opinions.stream().allMatch(one -> isPercent(one.trust))),
                        new Field("rhizomorphs", rhizomorphs.size() <= MAX_RHIZOMORPHS),
                        new Field(
                                "services",
                                offers.size() <= Directory.MAX_SERVICES && size(offers) <= Directory.MAX_BYTES))
                .filter(field -> !field.within)
                .map(Field::name)
                .collect(Collectors.joining(", "));
    }

    private static boolean isPercent(int value) {
        return value >= 0 && value <= MAX_PERCENT;
    }

    /// How many bytes services take in a record.
    public static int size(List<Offer> offers) {
        return offers.stream()
                .mapToInt(offer -> RecordCodec.encode(offer).length)
                .sum();
    }
}
