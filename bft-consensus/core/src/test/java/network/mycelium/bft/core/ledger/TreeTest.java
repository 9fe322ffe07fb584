package network.mycelium.bft.core.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class TreeTest {
    private static Tree of(Iterable<String> keys) {
        Tree tree = Tree.EMPTY;
        for (String key : keys) {
            tree = tree.with(key, key.getBytes(UTF_8));
        }
        return tree;
    }

    @Test
    void it_is_a_sorted_map_whose_root_follows_from_its_content_alone() {
        Seeds.each(20, seed -> {
            var random = new Random(seed);
            var map = new TreeMap<String, byte[]>();
            Tree tree = Tree.EMPTY;
            for (int i = 0; i < 500; i++) {
                String key = "k" + random.nextInt(100);
                if (random.nextInt(3) == 0) {
                    map.remove(key);
                    tree = tree.without(key);
                } else {
                    map.put(key, key.getBytes(UTF_8));
                    tree = tree.with(key, key.getBytes(UTF_8));
                }
            }
            assertThat(tree.size()).isEqualTo(map.size());
            assertThat(tree.under("").stream().map(Tree.Entry::key)).containsExactlyElementsOf(map.keySet());
            assertThat(tree.under("k7").stream().map(Tree.Entry::key))
                    .containsExactlyElementsOf(map.keySet().stream()
                            .filter(key -> key.startsWith("k7"))
                            .toList());
            List<String> mixed = new ArrayList<>(map.keySet());
            Collections.shuffle(mixed, random);
            assertThat(of(mixed).root()).isEqualTo(tree.root());
        });
    }

    @Test
    void another_value_gives_another_root_and_the_old_map_stays() {
        Tree before = of(List.of("a", "b", "c"));
        Tree after = before.with("b", new byte[] {1});
        assertThat(after.root()).isNotEqualTo(before.root());
        assertThat(before.get("b")).contains("b".getBytes(UTF_8));
        assertThat(after.with("b", "b".getBytes(UTF_8)).root()).isEqualTo(before.root());
        assertThat(before.without("none")).isSameAs(before);
    }
}
