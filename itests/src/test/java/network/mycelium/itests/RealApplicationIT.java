package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs docs/real-application.md on three nodes of an installed distribution.
@Tag("bundles")
@Timeout(value = 1200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RealApplicationIT {
    @TempDir
    Path temp;

    @Test
    void an_application_with_maven_libraries_is_updated_stopped_at_the_canary_and_rolled_back() throws Exception {
        try (var nodes = DocumentedNodes.installed(temp)) {
            assertThat(nodes.follow("docs/real-application.md")).isEmpty();
        }
    }
}
