package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Builds the example `quickstart` with an installed distribution, and runs it as docs/mycorrhiza-api.md shows.
@Tag("market")
@Timeout(value = 1200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class QuickStartIT {
    private static final String PAGE = "docs/mycorrhiza-api.md";

    @TempDir
    Path temp;

    @Test
    void the_four_programs_print_what_the_page_shows() throws Exception {
        try (var nodes = DocumentedNodes.installed(temp)) {
            assertThat(nodes.follow(PAGE)).isEmpty();
        }
    }

    @Test
    void the_page_quotes_the_sources_of_the_example() throws Exception {
        Path checkout = ForeignPeers.checkout();
        Path sources = checkout.resolve("bnd/examples/quickstart/programs/src/main/java/quickstart");
        var listings = Pattern.compile("(?ms)^`(\\w+)` [^\n]*\n\n```java\n(.*?)```")
                .matcher(Files.readString(checkout.resolve(PAGE)))
                .results()
                .toList();
        assertThat(listings).hasSize(4);
        for (var listing : listings) {
            assertThat(Files.readString(sources.resolve(listing.group(1) + ".java")))
                    .containsIgnoringWhitespaces(listing.group(2));
        }
    }
}
