package network.mycelium.mycorrhiza.core.auction;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.calendar.Window;
import network.mycelium.mycorrhiza.market.Price;
import network.mycelium.mycorrhiza.market.ResourceRequest;

/// What keeps a request from each offer.
///
/// @param excluded the number of offers that each reason excludes
/// @param openings the other offers, earliest first; requests ahead in line may take them first
public record Explanation(Instant now, Price maxPrice, Map<Exclusion, Integer> excluded, List<Opening> openings) {
    private static final int NAMED_OPENINGS = 3;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm", Locale.ROOT);
    private static final DateTimeFormatter DATE_AND_TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT);

    /// When an offer has capacity for the request.
    public record Opening(PeerId provider, Instant start) {}

    /// Copies the collections.
    public Explanation {
        excluded = Collections.unmodifiableMap(new TreeMap<>(excluded));
        openings = List.copyOf(openings);
    }

    /// Compares a request with each offer. The request need not be in a line.
    public static Explanation of(WaitingRequest waiting, Collection<Offer> offers, Instant now) {
        ResourceRequest request = waiting.request();
        Map<Exclusion, Integer> excluded = new EnumMap<>(Exclusion.class);
        List<Opening> openings = new ArrayList<>();
        for (Offer offer : offers) {
            Optional<Exclusion> reason = Exclusion.of(waiting, offer, now);
            Optional<Instant> start = reason.isPresent()
                    ? Optional.empty()
                    : offer.calendar(now)
                            .earliest(request.amounts(), request.duration())
                            .map(Window::start);
            if (start.filter(waiting::mayStartAt).isPresent()) {
                openings.add(new Opening(offer.provider(), start.orElseThrow()));
            } else {
                excluded.merge(reason.orElse(start.isEmpty() ? Exclusion.HOURS : Exclusion.DEADLINE), 1, Integer::sum);
            }
        }
        openings.sort(Comparator.comparing(Opening::start).thenComparing(Opening::provider));
        return new Explanation(now, request.maxPrice(), excluded, openings);
    }

    /// The number of offers.
    public int offers() {
        return openings.size()
                + excluded.values().stream().mapToInt(count -> count).sum();
    }

    /// Whether there are offers, and none could serve the request however long it waits.
    public boolean impossible() {
        return openings.isEmpty()
                && !excluded.isEmpty()
                && excluded.keySet().stream().allMatch(Exclusion::isPermanent);
    }

    /// As [#text(Function, ZoneId)], with times in UTC and marked so.
    public String text(Function<PeerId, String> names) {
        return sentence(names, start -> time(start, ZoneOffset.UTC) + " UTC");
    }

    /// One sentence, such as `Of 9 offers: 8 have too little memory, 1 (oak) is free at 19:00.`
    public String text(Function<PeerId, String> names, ZoneId zone) {
        return sentence(names, start -> time(start, zone));
    }

    private String sentence(Function<PeerId, String> names, Function<Instant, String> times) {
        if (offers() == 0) {
            return "No member shares capacity.";
        }
        List<String> parts = new ArrayList<>();
        excluded.forEach((reason, count) -> parts.add(reason.text(count, maxPrice)));
        for (Opening opening : openings.subList(0, Math.min(NAMED_OPENINGS, openings.size()))) {
            String when = opening.start.isAfter(now) ? "at " + times.apply(opening.start) : "now";
            parts.add("1 (" + names.apply(opening.provider) + ") is free " + when);
        }
        int more = openings.size() - NAMED_OPENINGS;
        if (more > 0) {
            parts.add(more + " more can serve it");
        }
        return "Of " + offers() + (offers() == 1 ? " offer: " : " offers: ") + String.join(", ", parts) + ".";
    }

    private String time(Instant start, ZoneId zone) {
        boolean withinADay = start.isBefore(now.plus(Duration.ofDays(1)));
        return (withinADay ? TIME : DATE_AND_TIME).format(start.atZone(zone));
    }
}
