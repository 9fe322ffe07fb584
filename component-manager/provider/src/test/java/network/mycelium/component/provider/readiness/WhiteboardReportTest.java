package network.mycelium.component.provider.readiness;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.osgi.dto.DTO;

class WhiteboardReportTest {
    /// A service, with those inside it.
    public static class Served extends DTO {
        public long serviceId;
        public Object[] parts = {};
    }

    /// A service that is not in use.
    public static final class Failed extends Served {
        public int failureReason = 3;
    }

    private record Board(Served root) {
        Served getRuntimeDTO() {
            return root;
        }
    }

    private static Served with(Served dto, long id, Object... parts) {
        dto.serviceId = id;
        dto.parts = parts;
        return dto;
    }

    @Test
    void services_are_found_at_any_depth_and_fail_with_what_encloses_them() throws Exception {
        Served application = with(new Served() {}, 2, with(new Served(), 3));
        Served failed = with(new Failed(), 4, with(new Served(), 5));
        var runtime = new Board(with(new Served(), 1, application, failed, null));

        WhiteboardReport report = WhiteboardReport.of(runtime);

        assertThat(report.serving()).containsExactlyInAnyOrder(runtime.getRuntimeDTO().serviceId, 2L, 3L);
        assertThat(report.failures()).isEqualTo(Map.of(4L, 3, 5L, 3));
    }
}
