package network.mycelium.capsules.provider.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import network.mycelium.libp2p.multiformats.Cid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContentTreesTest {
    private final TestContent content = new TestContent();

    private ContentTrees.Size measure(Cid root, long maxBytes) throws IOException {
        return ContentTrees.measure(content.store, root, maxBytes);
    }

    @Test
    void a_file_counts_at_each_of_its_places_whatever_the_directory_declares() throws Exception {
        Cid file = content.fileOfSize(100);
        Cid inner = content.directory(Map.of("a", file, "b", file));
        Cid root = content.directory(Map.of("one", inner, "two", inner, "empty", content.directoryOf(0)));
        assertThat(measure(root, 1000)).isEqualTo(new ContentTrees.Size(400, 4, 7));
    }

    @ParameterizedTest
    @CsvSource({"100000, false", "100001, true"})
    void a_tree_has_at_most_a_hundred_thousand_entries(int entries, boolean exceeds) throws Exception {
        Cid root = content.directory(Collections.nCopies(entries, content.named("empty", content.file(""))));
        assertThat(measure(root, 0).exceeds(0)).isEqualTo(exceeds);
    }

    @Test
    void a_few_directories_that_describe_an_enormous_tree_exceed_the_limit() throws Exception {
        Cid tree = content.directoryOf(0);
        for (int depth = 0; depth < 8; depth++) {
            tree = content.directory(Collections.nCopies(20_000, content.named("same", tree)));
        }
        assertThat(measure(tree, Long.MAX_VALUE).exceeds(Long.MAX_VALUE)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"-5, 10", "10, -5", "9223372036854775807, 10", "10, 9223372036854775807"})
    void a_negative_or_overflowing_size_exceeds_the_limit(long one, long other) throws Exception {
        Cid root = content.directory(Map.of("a", content.fileOfSize(one), "b", content.fileOfSize(other)));
        assertThat(measure(root, 1000).exceeds(1000)).isTrue();
    }
}
