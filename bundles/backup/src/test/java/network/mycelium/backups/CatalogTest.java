package network.mycelium.backups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CatalogTest {
    private static final Instant START = Instant.parse("2026-03-02T03:00:00Z");
    private static final Retention ONE = Retention.parse("last=1");
    private static final String HOME = Catalog.HOME + "a";

    private final List<Snapshot> all = new ArrayList<>();

    private static Instant day(int day) {
        return START.plus(Duration.ofDays(day));
    }

    private void add(String series, String node, int day, String id, List<String> more) {
        List<String> tags =
                new ArrayList<>(List.of("series=" + series, "node=" + node, "run=" + day(day).toEpochMilli()));
        tags.addAll(more);
        all.add(Snapshot.of(id + "@" + day, node, tags));
    }

    /// An item that begins with `!` fails, and leaves a truncated snapshot.
    private void run(String series, String node, int day, String... items) {
        List<String> listed = new ArrayList<>(List.of("member=a", "member=b"));
        for (String item : items) {
            String name = item.replace("!", "");
            add(series, node, day, name, List.of("item=" + name));
            listed.add((item.equals(name) ? "has=" : "failed=") + name);
        }
        add(series, node, day, node, listed);
    }

    private List<String> expired(String series) {
        return new Catalog(all).expired(series, ONE).stream().map(Snapshot::id).toList();
    }

    @Test
    void an_item_counts_only_if_a_manifest_lists_it_as_complete() {
        run("s", "a", 0, "c/v");
        run("s", "a", 1, "!c/v");
        add("s", "a", 2, "c/v", List.of("item=c/v"));
        all.add(Snapshot.of("foreign", "laptop", List.of()));

        var catalog = new Catalog(all);

        assertThat(catalog.newest().values()).extracting(Snapshot::id).containsExactly("c/v@0");
        assertThat(catalog.lastComplete("a")).contains(day(0));
        assertThat(expired("s")).isEmpty();
    }

    @Test
    void retention_keeps_the_last_backup_of_a_node_that_is_off_and_of_an_item_that_fails() {
        run("s", "b", 0, "c/off");
        run("s", "a", 0, "c/v", "c/failing");
        run("s", "a", 1, "c/v", "!c/failing");
        run("s", "a", 2, "c/v", "!c/failing");

        assertThat(expired("s")).containsExactlyInAnyOrder("c/v@0", "c/v@1", "c/failing@1", "a@1");
    }

    @Test
    void whatever_fails_and_moves_retention_never_changes_what_a_restore_gets() {
        for (int seed = 0; seed < 100; seed++) {
            var random = new Random(seed);
            all.clear();
            for (int day = 0; day < 30; day++) {
                String[] items = Stream.of("c/1", "c/2", "c/3")
                        .filter(_ -> random.nextBoolean())
                        .map(item -> random.nextInt(3) == 0 ? "!" + item : item)
                        .toArray(String[]::new);
                run("s", random.nextBoolean() ? "a" : "b", day, items);
                if (random.nextInt(4) == 0) {
                    all.removeLast();
                }
                var before = new Catalog(all);
                all.removeAll(before.expired("s", ONE));
                assertThat(new Catalog(all).newest()).as("seed %d", seed).isEqualTo(before.newest());
                assertThat(new Catalog(all).lastRuns()).as("seed %d", seed).isEqualTo(before.lastRuns());
            }
        }
    }

    @Test
    void a_restored_network_inherits_the_backups_of_its_origin_and_removes_none() {
        run("s", "a", 0, HOME, "c/v", "c/w");
        run("s", "a", 1, HOME, "c/v", "c/w");
        run("s.t", "a", 2, HOME, "c/v");
        run("s.t", "a", 3, HOME, "c/v");

        assertThat(expired("s.t")).containsExactlyInAnyOrder(HOME + "@2", "c/v@2", "a@2");
        assertThat(new Catalog(all).candidates()).containsExactly("s.t");

        run("s", "a", 4, HOME, "c/v", "c/w");

        assertThat(new Catalog(all).candidates()).containsExactly("s", "s.t");
        assertThat(new Catalog(all).history("s.t").newest().values())
                .extracting(Snapshot::id)
                .containsExactlyInAnyOrder(HOME + "@3", "c/v@3", "c/w@1");
    }

    @Test
    void a_time_just_before_a_backup_is_pointed_out() {
        run("s", "a", 0, HOME, "c/v");
        run("s", "a", 1, HOME, "c/v");
        var catalog = new Catalog(all);

        assertThat(HomeRestore.justMissed(catalog, day(1).minusSeconds(1)).orElseThrow())
                .contains("backups of a began", "--at " + day(1).plusSeconds(1));
        for (Instant time : List.of(day(1), day(1).minusSeconds(3600), Instant.MAX)) {
            assertThat(HomeRestore.justMissed(catalog, time)).isEmpty();
        }
    }

    @Test
    void a_series_that_may_be_a_rehearsal_is_named_and_any_later_backup_of_the_original_is_a_rival() {
        run("s", "a", 0, HOME, "c/v");
        run("s.t", "a", 1, HOME, "c/v");

        assertThat(HomeRestore.origin(new Catalog(all), "s")).isEmpty();
        assertThat(HomeRestore.origin(new Catalog(all), "s.t").orElseThrow())
                .contains(day(1).toString(), "--series s.");

        run("s", "b", 2, "c/w");
        run("homeless", "x", 2, "c/w");

        assertThat(new Catalog(all).candidates()).containsExactly("s", "s.t");
    }

    @Test
    void a_restore_takes_the_newest_of_each_item_and_knows_which_were_deleted_or_of_former_members() {
        run("s", "gone", 0, "c/former");
        run("s", "b", 0, "c/moved", "c/deleted", "c/failing");
        run("s", "b", 1, "!c/failing");
        run("s", "a", 2, HOME, "c/moved");
        var catalog = new Catalog(all);

        var plan = RestorePlan.of(catalog, catalog.home().orElseThrow(), new Target("/x", Map.of(), "p"), "s.t");

        assertThat(plan.items())
                .extracting(one -> one.snapshot() + " " + one.current())
                .containsExactly("c/deleted@0 false", "c/failing@0 true", "c/former@0 false", "c/moved@2 true");
    }

    @Test
    void retention_counts_the_periods_that_have_a_backup() {
        List<Instant> times =
                IntStream.rangeClosed(0, 40).mapToObj(CatalogTest::day).toList();

        assertThat(Retention.parse("daily=2,weekly=3,monthly=2").kept(times))
                .containsExactlyInAnyOrder(day(40), day(39), day(34), day(27), day(29));
        assertThat(Retention.parse("last=0").kept(times)).containsExactly(day(40));
        assertThatThrownBy(() -> Retention.parse("yearly=1")).hasMessageContaining("daily=7");
    }
}
