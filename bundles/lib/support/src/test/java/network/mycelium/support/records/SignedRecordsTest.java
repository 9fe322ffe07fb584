package network.mycelium.support.records;

import static network.mycelium.support.records.SignedRecords.UNLIMITED;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.support.records.SignedRecords.Verdict;
import org.junit.jupiter.api.Test;

class SignedRecordsTest {
    private static final int MEMBERS = 6;

    /// A record with a version vector.
    private record Note(Integer author, String key, Map<Integer, Long> versions, long size)
            implements SignedRecords.Entry<Integer, String, Note> {
        @Override
        public boolean covers(Note other) {
            return versions.getOrDefault(other.author, 0L) >= other.versions.get(other.author);
        }
    }

    private final SignedRecords<Integer, String, Note> records = new SignedRecords<>();

    private static Note note(int author, String key, long version, long size) {
        return new Note(author, key, Map.of(author, version), size);
    }

    private Verdict offer(Note note, long quota, long now) {
        Verdict verdict = records.admit(note, quota, now);
        if (verdict == Verdict.NEW) {
            records.put(note);
        }
        return verdict;
    }

    @Test
    void a_later_version_replaces_an_earlier_one_and_a_replay_is_known() {
        assertThat(offer(note(1, "a", 1, 1), UNLIMITED, 0)).isEqualTo(Verdict.NEW);
        assertThat(offer(note(1, "a", 2, 1), UNLIMITED, 0)).isEqualTo(Verdict.NEW);
        assertThat(offer(note(1, "a", 2, 1), UNLIMITED, 0)).isEqualTo(Verdict.KNOWN);
        assertThat(offer(note(1, "a", 1, 1), UNLIMITED, 0)).isEqualTo(Verdict.KNOWN);
        assertThat(records.stream()).containsExactly(note(1, "a", 2, 1));
    }

    @Test
    void concurrent_records_stay_until_one_covers_them() {
        records.put(note(1, "a", 1, 1));
        records.put(note(2, "a", 1, 1));
        assertThat(records.siblings("a")).hasSize(2);
        var merged = new Note(3, "a", Map.of(1, 1L, 2, 1L, 3, 1L), 1);
        records.put(merged);
        assertThat(records.siblings("a")).containsExactly(merged);
        assertThat(records.authors()).containsExactly(3);
    }

    @Test
    void a_quota_counts_the_other_records_of_the_same_author() {
        records.put(note(1, "a", 1, 60));
        assertThat(offer(note(1, "b", 1, 41), 100, 0)).isEqualTo(Verdict.TOO_LARGE);
        assertThat(offer(note(2, "c", 1, 100), 100, 0)).isEqualTo(Verdict.NEW);
        assertThat(offer(note(1, "a", 2, 100), 100, 0)).isEqualTo(Verdict.NEW);
    }

    @Test
    void replacing_the_record_of_another_author_frees_none_of_the_quota() {
        records.put(note(1, "a", 1, 60));
        assertThat(offer(new Note(2, "a", Map.of(1, 1L, 2, 1L), 101), 100, 0)).isEqualTo(Verdict.TOO_LARGE);
    }

    @Test
    void a_removed_member_frees_its_bytes() {
        records.limitBytes(100).put(note(1, "a", 1, 60));
        assertThat(offer(note(1, "a", 2, 100), UNLIMITED, 0)).isEqualTo(Verdict.NEW);
        assertThat(offer(note(2, "b", 1, 1), UNLIMITED, 0)).isEqualTo(Verdict.TOO_LARGE);
        assertThat(records.removeIf(note -> note.author == 1)).containsExactly(note(1, "a", 2, 100));
        assertThat(records.keys()).isEmpty();
        assertThat(records.authors()).isEmpty();
        assertThat(offer(note(2, "b", 1, 100), UNLIMITED, 0)).isEqualTo(Verdict.NEW);
    }

    @Test
    void the_rate_limit_delays_only_the_author_that_exceeds_it() {
        records.limitRate(1, 2);
        offer(note(1, "a", 1, 1), UNLIMITED, 0);
        offer(note(1, "a", 2, 1), UNLIMITED, 0);
        assertThat(offer(note(1, "a", 3, 1), UNLIMITED, 999)).isEqualTo(Verdict.TOO_FREQUENT);
        assertThat(offer(note(2, "b", 1, 1), UNLIMITED, 999)).isEqualTo(Verdict.NEW);
        assertThat(offer(note(1, "a", 3, 1), UNLIMITED, 1_001)).isEqualTo(Verdict.NEW);
    }

    @Test
    void replays_do_not_count_against_the_rate_limit() {
        records.limitRate(1, 2);
        IntStream.range(0, 100).forEach(_ -> offer(note(1, "a", 1, 1), UNLIMITED, 0));
        assertThat(offer(note(1, "a", 2, 1), UNLIMITED, 0)).isEqualTo(Verdict.NEW);
    }

    @Test
    void a_page_skips_the_records_that_do_not_fit() {
        assertThat(SignedRecords.page(Stream.of(11, 6, 5, 4, 1), size -> size, 10))
                .containsExactly(6, 4);
    }

    @Test
    void a_member_with_a_restored_disk_learns_its_own_record_and_replaces_it() {
        var network = new Network(new Random(0));
        network.write(0, "a");
        network.write(0, "a");
        network.settle();
        network.members.get(0).put(note(0, "a", 1, 1));
        network.settle();
        Note next = network.write(0, "a");
        network.settle();
        assertThat(next.versions).containsEntry(0, 3L);
        assertThat(network.members)
                .allSatisfy(member -> assertThat(member.stream()).containsExactly(next));
    }

    @Test
    void members_converge_on_the_newest_records_after_loss_replays_and_a_partition() {
        for (int seed = 0; seed < 50; seed++) {
            var random = new Random(seed);
            var network = new Network(random);
            List<Note> written = new ArrayList<>();
            for (int step = 0; step < 200; step++) {
                written.add(network.write(random.nextInt(MEMBERS), "key" + random.nextInt(8)));
                network.deliver(random.nextInt(MEMBERS), written.get(random.nextInt(written.size())));
                boolean isPartitioned = step > 100;
                network.sync((from, to) -> random.nextInt(10) == 0 && (!isPartitioned || from % 2 == to % 2));
            }
            network.settle();
            Set<Note> newest = written.stream()
                    .filter(note -> written.stream()
                            .noneMatch(
                                    other -> other.key.equals(note.key) && !other.equals(note) && other.covers(note)))
                    .collect(Collectors.toSet());
            assertThat(network.members)
                    .as("seed %d", seed)
                    .allSatisfy(member -> assertThat(member.stream()).containsExactlyInAnyOrderElementsOf(newest));
        }
    }

    /// Members with rate limits, whose messages hold few records.
    private static final class Network {
        private final List<SignedRecords<Integer, String, Note>> members = Stream.generate(
                        () -> new SignedRecords<Integer, String, Note>().limitRate(2, 3))
                .limit(MEMBERS)
                .toList();
        private final Random random;
        private long now;

        Network(Random random) {
            this.random = random;
        }

        Note write(int author, String key) {
            Map<Integer, Long> versions = new HashMap<>();
            for (Note known : members.get(author).siblings(key)) {
                known.versions.forEach((member, version) -> versions.merge(member, version, Math::max));
            }
            versions.merge(author, 1L, Long::sum);
            var note = new Note(author, key, versions, 1 + random.nextInt(10));
            members.get(author).put(note);
            return note;
        }

        void deliver(int to, Note note) {
            if (members.get(to).admit(note, UNLIMITED, now) == Verdict.NEW) {
                members.get(to).put(note);
            }
        }

        void sync(BiPredicate<Integer, Integer> arrives) {
            now += 100;
            for (int from = 0; from < MEMBERS; from++) {
                for (int to = 0; to < MEMBERS; to++) {
                    if (arrives.test(from, to)) {
                        Stream<Note> lacking = members.get(from).stream().filter(members.get(to)::isNew);
                        for (Note note : SignedRecords.page(lacking, Note::size, 20)) {
                            deliver(to, note);
                        }
                    }
                }
            }
        }

        void settle() {
            IntStream.range(0, 60).forEach(_ -> sync((_, _) -> true));
        }
    }
}
