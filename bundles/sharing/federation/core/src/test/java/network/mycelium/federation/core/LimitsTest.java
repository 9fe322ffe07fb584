package network.mycelium.federation.core;

import static network.mycelium.federation.core.Samples.A;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// The limits of `docs/federation.md`, which also bind what a partner sends.
class LimitsTest {
    private static final Side SIDE = Samples.side(A, Level.DISCOVERY);

    private static List<Export> exports(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> Export.parse("service/s" + i))
                .toList();
    }

    private static Side sent(Side side) {
        return Answer.parse(new Answer(new byte[0], side, "").toBytes()).side();
    }

    private static Arguments limit(String subject, int most, Function<Integer, ?> creation) {
        return Arguments.argumentSet(subject, most, creation);
    }

    static Stream<Arguments> limits() {
        BridgeEntry bridge = SIDE.bridges().getFirst();
        return Stream.of(
                limit("streams", 4_096, count -> Limits.from(new Limits(count, 0).toWire())),
                limit("exports", 256, count -> sent(new Side(A, Level.DISCOVERY, exports(count), List.of()))),
                limit(
                        "bridges",
                        8,
                        count -> sent(new Side(A, Level.DISCOVERY, List.of(), Collections.nCopies(count, bridge)))),
                limit("revealed exports", 256, count -> new Isolation(Isolation.Mode.PERMISSIVE, exports(count))),
                limit("two-byte characters of the terms", 4 << 10, count -> new Terms("é".repeat(count))),
                limit("characters of a name", 63, count -> Export.parse("namespace/" + "a".repeat(count))),
                limit("port", 65_535, number -> new ServiceListing.Port("", number, false)));
    }

    @ParameterizedTest
    @MethodSource("limits")
    void the_limit_is_accepted_and_one_more_is_refused(int most, Function<Integer, ?> creation) {
        assertThatCode(() -> creation.apply(most)).doesNotThrowAnyException();
        assertThatIllegalArgumentException().isThrownBy(() -> creation.apply(most + 1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            257 | 1  | 256 | 1
            1   | 65 | 1   | 64
            17  | 64 | 16  | 64
            205 | 5  | 204 | 5
            """)
    void at_most_256_services_are_listed_with_1024_ports_in_total_and_64_each(
            int services, int ports, int listed, int listedPorts) {
        List<ServiceListing.Port> all = IntStream.rangeClosed(1, ports)
                .mapToObj(number -> new ServiceListing.Port("", number, false))
                .toList();
        List<ServiceListing> offered = IntStream.range(0, services)
                .mapToObj(i -> new ServiceListing("s%d.default".formatted(i), all, true))
                .toList();

        assertThat(ServiceListing.parseAll(
                        ServiceListing.toWire(ServiceListing.merged(offered)).toByteArray()))
                .hasSize(listed)
                .allSatisfy(listing -> assertThat(listing.ports()).hasSize(listedPorts));
    }

    @ParameterizedTest
    @CsvSource({"'a\033[2Jb', a?[2Jb", "'a\nb', a?b", "a\u202eb, a?b", "Müller 株式会社, Müller 株式会社"})
    void the_name_of_another_network_cannot_control_a_terminal(String sent, String shown) {
        assertThat(new Answer(new byte[0], SIDE, sent).networkName()).isEqualTo(shown);
    }
}
