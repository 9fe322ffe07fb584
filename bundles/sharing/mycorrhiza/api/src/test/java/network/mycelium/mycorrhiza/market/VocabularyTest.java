package network.mycelium.mycorrhiza.market;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.mycelium.libp2p.PeerId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/// The validation of what users write into offers and requests.
class VocabularyTest {
    private static final Amounts CPU = Amounts.of(1, 0);
    private static final ResourceRequest REQUEST = ResourceRequest.of(CPU, Duration.ofHours(1));
    private static final OfferTerms TERMS = OfferTerms.of(CPU);

    @Test
    void negative_tiny_huge_and_nan_cpus_and_prices_are_refused() {
        for (double value : new double[] {-1, 1e-9, 1e300, Double.NaN, Double.POSITIVE_INFINITY}) {
            refused(
                    "Invalid number of CPUs " + value + ": expected a number from 0.001 to 100000.",
                    () -> Amounts.of(value, 0));
            refused("Invalid price " + value + ": expected a number from 0.001 to 1000.", () -> Price.of(value));
        }
        assertEquals(Price.MAX, Price.of(1000));
        assertEquals("0", Price.of(0).toString());
        assertEquals("2.5", Price.of(2.5).toString());
    }

    @Test
    void negative_and_huge_quantities_are_refused() {
        for (long value : new long[] {-1, Long.MIN_VALUE, Long.MAX_VALUE}) {
            refused("Invalid memory in MiB " + value, () -> Amounts.of(1, value));
            refused("Invalid number of memory bytes " + value, () -> CPU.withMemoryBytes(value));
            refused("Invalid number of disk bytes " + value, () -> CPU.withDiskBytes(value));
            refused("Invalid number of GPUs " + value, () -> CPU.withGpus(value));
            refused("Invalid number of job slots " + value, () -> CPU.withSlots(value));
            refused("Invalid price in thousandths " + value, () -> new Price(value));
            refused("Invalid number of input bytes " + value, () -> REQUEST.withInput(value, Map.of()));
        }
        refused("Invalid number of watts -1", () -> TERMS.withWatts(-1));
        refused("Invalid number of input bytes on a member 2", () -> REQUEST.withInput(1, Map.of(member(1), 2L)));
    }

    @Test
    void an_offer_or_request_of_nothing_is_refused() {
        refused("The offer is empty", () -> OfferTerms.of(Amounts.of(0, 0)));
        refused("The request is empty", () -> ResourceRequest.of(Amounts.NONE, Duration.ofHours(1)));
    }

    @Test
    void a_duration_is_from_a_millisecond_to_a_year() {
        for (Duration duration : List.of(
                Duration.ZERO,
                Duration.ofNanos(1),
                Duration.ofHours(-1),
                Duration.ofDays(366),
                Duration.ofSeconds(Long.MAX_VALUE))) {
            refused("Invalid duration", () -> REQUEST.withDuration(duration));
        }
    }

    @Test
    void a_past_or_absurd_deadline_is_refused() {
        Instant noon = Instant.parse("2026-06-01T12:00:00Z");
        assertDoesNotThrow(() -> REQUEST.withDeadline(noon).checkDeadline(noon));
        refused(
                "The deadline 2026-06-01T12:00:00Z has passed.",
                () -> REQUEST.withDeadline(noon).checkDeadline(noon.plusMillis(1)));
        refused("Invalid deadline", () -> REQUEST.withDeadline(Instant.MAX));
        refused("Invalid deadline", () -> REQUEST.withDeadline(Instant.MIN));
    }

    @Test
    void hours_are_a_range_or_always() {
        assertEquals(
                "09:05-07:00",
                DailyHours.parse(" 9:05 - 07:00 ", ZoneOffset.UTC).toString());
        assertEquals(DailyHours.ALWAYS, DailyHours.parse("Always", ZoneId.of("Asia/Tokyo")));
        assertEquals(DailyHours.ALWAYS, DailyHours.parse("00:00-24:00", ZoneOffset.UTC));
        for (String text : List.of(
                "", "19-7", "19:00", "25:00-07:00", "19:60-07:00", "19:00-24:01", "07:00-07:00", "24:00-24:00")) {
            refused("Invalid hours \"" + text + "\"", () -> DailyHours.parse(text, ZoneOffset.UTC));
        }
    }

    @Test
    void texts_and_collections_have_limits() {
        refused("Invalid region of 129 characters", () -> TERMS.withRegion("x".repeat(129)));
        refused("Invalid label value: expected text without control", () -> TERMS.withLabels(Map.of("a", "b\n")));
        refused("Invalid label without a name", () -> REQUEST.withLabels(Map.of(" ", "b")));
        var labels = IntStream.range(0, 33).boxed().collect(Collectors.toMap(i -> "l" + i, _ -> ""));
        refused("Too many labels (33)", () -> REQUEST.withLabels(labels));
        var members = IntStream.range(0, 1001).mapToObj(VocabularyTest::member).collect(Collectors.toSet());
        refused("Too many distrusted members (1001)", () -> REQUEST.withDistrusted(members));
    }

    @Test
    void names_ignore_letter_case_and_an_error_lists_the_choices() {
        assertEquals(Urgency.HIGH, Urgency.parse("High"));
        assertEquals(ResourceType.LEARNED_PATTERNS, ResourceType.parse("learned-patterns"));
        refused("Invalid urgency \"now\": expected one of low, normal, high, critical.", () -> Urgency.parse("now"));
    }

    @Test
    void amounts_are_written_with_their_units() {
        assertEquals(
                "0.5 CPUs, 1 GPU, 2 slots",
                Amounts.of(0.5, 0).withGpus(1).withSlots(2).toString());
        assertEquals("nothing", CPU.minus(Amounts.of(2, 1)).toString());
    }

    private static PeerId member(int number) {
        return PeerId.ofPublicKey(Integer.toString(number).getBytes(StandardCharsets.UTF_8));
    }

    private static void refused(String start, Executable call) {
        String message = assertThrows(IllegalArgumentException.class, call).getMessage();
        assertTrue(message.startsWith(start), message);
    }
}
