package network.mycelium.spores.provider.surroundings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import network.mycelium.schemas.Comparisons;
import network.mycelium.schemas.RandomMessages;
import network.mycelium.schemas.Schema;
import network.mycelium.spores.provider.raft.Position;
import network.mycelium.spores.provider.raft.TestGroup;
import network.mycelium.spores.provider.surroundings.MemberReport.State;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

/// What is said of a group: that it begins, what its members tell, and what a later one leaves behind.
class FoundingTest {
    private static final String MEMBER = TestGroup.id(1) + "#0a1b2c3d";

    @Test
    void it_follows_its_schema_and_names_the_group() throws Exception {
        var random = new Random(Seeds.first());
        var messages = new RandomMessages(random)
                .where("Founding.epoch", RandomMessages.numbers(1, 1_000_000_000))
                .where("Founding.member", any -> MEMBER);
        Comparisons.check(
                Schema.of("mycelium/spores/v1/raft.proto").message("Founding"),
                messages,
                random,
                Founding::parse,
                Founding::body);
        assertThat(new Founding(3, MEMBER, Founding.NOTHING).group()).isEqualTo("3-0a1b2c3d");
    }

    @Test
    void one_that_makes_no_sense_is_refused() {
        assertThatThrownBy(() -> new Founding(0, MEMBER, Founding.NOTHING)).hasMessageContaining("not 0");
        assertThatThrownBy(() -> new Founding(1, "x".repeat(10_000), Founding.NOTHING))
                .hasMessageContaining("first member")
                .message()
                .hasSizeLessThan(300);
        assertThatThrownBy(() -> Founding.parse("anything".getBytes(UTF_8)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void reports_come_back_as_they_were_told_and_others_are_passed_over() {
        for (MemberReport report : List.of(
                new MemberReport(
                        State.LEADS, "1-0a1b2c3d", "0a1b2c3d", List.of("0a1b2c3d", "11111111"), Optional.empty()),
                new MemberReport(State.FOLLOWS, "12-0a1b2c3d", "11111111", List.of(), Optional.empty()),
                new MemberReport(State.WAITS, "1-0a1b2c3d", "11111111", List.of(), Optional.of(new Position(7, 1_234))),
                new MemberReport(State.SPARE, "1-0a1b2c3d", "22222222", List.of(), Optional.empty()))) {
            assertThat(MemberReport.parse(report.text())).contains(report);
        }
        assertThat(new MemberReport(State.LEADS, "1-0a1b2c3d", "0a1b2c3d", List.of("0a1b2c3d"), Optional.empty())
                        .text())
                .isEqualTo("leads 1-0a1b2c3d as 0a1b2c3d of 0a1b2c3d");
        assertThat(MemberReport.parse(null)).isEmpty();
        assertThat(MemberReport.parse("leads the way")).isEmpty();
    }
}
