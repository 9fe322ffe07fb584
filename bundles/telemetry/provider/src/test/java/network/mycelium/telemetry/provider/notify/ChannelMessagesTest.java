package network.mycelium.telemetry.provider.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import network.mycelium.schemas.VectorPage;
import network.mycelium.telemetry.core.wire.ChannelStatus;
import network.mycelium.telemetry.core.wire.ChannelStatuses;
import network.mycelium.telemetry.provider.cluster.Members.Peer;
import org.junit.jupiter.api.Test;

class ChannelMessagesTest {
    private static final Channel OPS = ChannelFields.parse(
                    "ops", Map.of("webhook", "https://chat.example.org/hook", "after", "30m"))
            .channel();
    private static final ChannelStatus FAILING = ChannelStatus.newBuilder()
            .setChannel("ops")
            .setQueued(2)
            .setFailed(1_767_225_600_000L)
            .setError("HTTP 500")
            .build();

    @Test
    void the_page_has_these_bytes() throws IOException {
        VectorPage.check(
                "alert-channels.md",
                Map.of(
                        "config", OPS.config().toByteArray(),
                        "statuses",
                                ChannelStatuses.newBuilder()
                                        .addChannels(FAILING)
                                        .build()
                                        .toByteArray()));
    }

    @Test
    void the_report_shows_a_failing_member_despite_a_later_success_and_names_a_missing_one() throws Exception {
        var delivering = ChannelStatus.newBuilder()
                .setChannel("ops")
                .setDelivered(FAILING.getFailed() + 60_000)
                .build();
        List<Peer> members =
                List.of(new Peer(null, "ash", true), new Peer(null, "elm", true), new Peer(null, "oak", true));
        var report = ChannelReport.of(List.of(OPS), members, member -> switch (member.name()) {
            case "ash" -> List.of(delivering);
            case "elm" -> List.of(FAILING);
            default -> throw new IOException("no response");
        });
        assertThat(report.toString()).contains("failing", "after 30m", "on elm: HTTP 500", "are missing: oak");
    }
}
