package network.mycelium.spores.core.latent;

import static network.mycelium.spores.core.latent.Samples.CLOCK;
import static network.mycelium.spores.core.latent.Samples.record;
import static network.mycelium.spores.core.latent.Samples.signed;
import static network.mycelium.spores.core.latent.Samples.told;
import static network.mycelium.spores.core.latent.Signers.peer;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import network.mycelium.libp2p.PeerId;
import network.mycelium.spores.core.latent.Attendance.Outage;
import network.mycelium.spores.core.latent.Evidence.Kind;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class LatentRecordsTest {
    private static final Set<PeerId> MEMBERS = Set.copyOf(Signers.peers(40));
    private static final PeerId FROM = peer(7);
    private static final Signers SELF = new Signers(peer(0));

    private final LatentRecords records = new LatentRecords(20, SELF, MEMBERS::contains);

    private Outcome offer(int author, LatentRecord record) {
        return records.offer(told(peer(author), record), FROM, 0, CLOCK);
    }

    private static void assertTampered(Outcome outcome, Kind kind, PeerId against) {
        assertThat(outcome).isInstanceOf(Outcome.Tampered.class);
        Evidence evidence = ((Outcome.Tampered) outcome).evidence();
        assertThat(evidence.kind()).isEqualTo(kind);
        assertThat(evidence.against()).isEqualTo(against);
        assertThat(evidence.said()).isNotEmpty();
    }

    @Test
    void a_hundred_thousand_merges_in_whatever_order_and_grouping_give_the_same() {
        long seed = Seeds.first();
        var random = new Random(seed);
        int merges = 0;
        while (merges < Seeds.rounds(100_000)) {
            List<SignedRecord> said = new ArrayList<>();
            for (int i = 0; i < 12; i++) {
                // Now and then two things under one number.
                int health = random.nextInt(5) > 0 ? 90 : random.nextInt(3);
                said.add(signed(
                        peer(random.nextInt(9)), record(random.nextInt(4), health, new Attendance(9, 9, List.of()))));
            }
            LatentRecords straight = merged(said);
            Collections.shuffle(said, random);
            int cut = random.nextInt(said.size());
            LatentRecords first = merged(said.subList(0, cut));
            LatentRecords second = merged(said.subList(cut, said.size()));
            // Each into the other, and what is known already once more.
            List<SignedRecord> both = new ArrayList<>(second.all());
            both.addAll(first.all());
            both.addAll(second.all());
            assertThat(versions(merged(both))).isEqualTo(versions(straight));
            merges += 2 * said.size() + both.size();
        }
    }

    private static List<Long> versions(LatentRecords records) {
        return records.all().stream().map(SignedRecord::version).toList();
    }

    private static LatentRecords merged(List<SignedRecord> said) {
        var records = new LatentRecords(5, SELF, MEMBERS::contains);
        said.forEach(one -> records.offer(told(one), FROM, 0, CLOCK));
        return records;
    }

    @Test
    void a_million_forged_entries_change_nothing() {
        offer(1, record(1));
        offer(2, record(1));
        List<SignedRecord> before = records.all();
        PeerId forger = peer(5);
        var inAnothersName =
                new UnverifiedRecord(peer(1), signed(forger, record(99)).envelope(), 300);
        var ofAStranger = told(peer(1000), record(1));
        int told = 0;
        for (int i = 0; i < 1_000_000; i++) {
            Outcome outcome = records.offer(i % 2 == 0 ? inAnothersName : ofAStranger, forger, i / 10_000, CLOCK);
            told += outcome instanceof Outcome.Tampered ? 1 : 0;
        }
        assertThat(records.all()).isEqualTo(before);
        assertThat(told).isEqualTo(LatentRecords.MAX_FORGED);
        assertThat(offer(3, record(1))).isInstanceOf(Outcome.News.class);
    }

    @Test
    void of_what_is_too_long_for_a_record_only_the_hash_is_kept() {
        var endless = new UnverifiedRecord(peer(1), new byte[1 << 20], 300);
        Outcome outcome = records.offer(endless, FROM, 0, CLOCK);
        assertTampered(outcome, Kind.SIGNATURE, FROM);
        assertThat(((Outcome.Tampered) outcome).evidence().said())
                .singleElement()
                .satisfies(hash -> assertThat(hash).hasSize(32));
    }

    @Test
    void where_there_is_no_room_the_lowest_peer_ids_stay() {
        List<PeerId> members = new ArrayList<>(MEMBERS);
        Collections.shuffle(members, new Random(3));
        members.forEach(author -> records.offer(told(author, record(1)), FROM, 0, CLOCK));
        List<PeerId> lowest = members.stream().sorted().limit(20).toList();
        assertThat(records.all()).extracting(SignedRecord::author).isEqualTo(lowest);
        PeerId highest = Collections.max(members);
        assertThat(records.offer(told(highest, record(1)), FROM, 0, CLOCK)).isInstanceOf(Outcome.Nothing.class);
    }

    @Test
    void a_record_stands_while_its_member_lives_and_five_minutes_longer() {
        offer(1, record(1));
        offer(2, record(1));
        for (long now = 0; now < 2 * LatentRecords.TTL; now += 60_000) {
            records.refresh(Set.of(peer(1)), now);
        }
        assertThat(records.get(peer(1))).isPresent();
        assertThat(records.get(peer(2))).isEmpty();
        assertThat(records.refresh(Set.of(), 4 * LatentRecords.TTL)).containsExactly(peer(1));
        assertThat(records.all()).isEmpty();
    }

    @Test
    void two_nodes_do_not_keep_the_record_of_a_dead_member_alive_for_each_other() {
        var other = new LatentRecords(20, SELF, MEMBERS::contains);
        offer(1, record(1));
        long now = 0;
        while (!records.all().isEmpty() || !other.all().isEmpty()) {
            now += 7_000;
            assertThat(now).isLessThanOrEqualTo(LatentRecords.TTL + 7_000);
            records.refresh(Set.of(), now);
            for (UnverifiedRecord told : records.tell(peer(1), now).stream().toList()) {
                other.offer(told, FROM, now, CLOCK);
            }
            other.refresh(Set.of(), now + 3_000);
            for (UnverifiedRecord told :
                    other.tell(peer(1), now + 3_000).stream().toList()) {
                records.offer(told, FROM, now + 3_000, CLOCK);
            }
        }
    }

    @Test
    void the_record_of_one_who_is_no_member_any_more_goes() {
        Set<PeerId> members = new java.util.HashSet<>(MEMBERS);
        var kept = new LatentRecords(20, SELF, members::contains);
        kept.offer(told(peer(1), record(1)), FROM, 0, CLOCK);
        members.remove(peer(1));
        assertThat(kept.refresh(Set.of(peer(1)), 1)).containsExactly(peer(1));
    }

    @Test
    void what_is_known_is_no_news() {
        assertThat(offer(1, record(2))).isInstanceOf(Outcome.News.class);
        assertThat(offer(1, record(2))).isInstanceOf(Outcome.Nothing.class);
        assertThat(offer(1, record(1))).isInstanceOf(Outcome.Nothing.class);
    }

    @Test
    void who_passes_on_a_forged_signature_or_no_record_is_told() {
        byte[] forged = signed(peer(1), record(1)).envelope();
        forged[forged.length - 1]++;
        assertTampered(records.offer(new UnverifiedRecord(peer(1), forged, 300), FROM, 0, CLOCK), Kind.SIGNATURE, FROM);
        byte[] noRecord = new Signers(peer(1)).seal(SignedRecord.DOMAIN, new byte[0], new byte[] {1});
        assertTampered(
                records.offer(new UnverifiedRecord(peer(1), noRecord, 300), FROM, 0, CLOCK), Kind.SIGNATURE, FROM);
        assertThat(records.get(peer(1))).isEmpty();
    }

    @Test
    void impossible_times_are_told() {
        assertTampered(offer(1, record(LatentRecords.CLOCKS + 1)), Kind.TIME, peer(1));
        offer(2, record(5));
        assertTampered(offer(2, record(6).as(6, CLOCK)), Kind.TIME, peer(2));
        assertThat(records.get(peer(2))).map(one -> one.record().number()).contains(6L);
    }

    @Test
    void contradictions_are_told() {
        offer(1, record(1));
        Attendance good = new Attendance(3600, 10, List.of());
        assertTampered(offer(1, record(1, 5, good)), Kind.CONTRADICTION, peer(1));
        for (Attendance bad : List.of(
                new Attendance(3600, 3601, List.of()),
                new Attendance(3600, 10, List.of(new Outage(50, 60, 1))),
                new Attendance(3600, 10, List.of(new Outage(50, 10, 1), new Outage(60, 30, 1))))) {
            assertTampered(offer(2, record(1, 1, bad)), Kind.CONTRADICTION, peer(2));
        }
        assertTampered(offer(2, record(1, 101, good)), Kind.CONTRADICTION, peer(2));
        assertThat(records.get(peer(2))).isEmpty();
    }

    @Test
    void a_member_that_changes_its_record_without_end_is_told() {
        Outcome last = new Outcome.Nothing();
        for (int i = 1; i < 150; i++) {
            last = offer(1, record(i));
        }
        assertTampered(last, Kind.PATTERN, peer(1));
        assertThat(records.get(peer(1)).orElseThrow().record().number()).isLessThan(110);
    }

    @Test
    void who_puts_a_clock_right_that_was_far_ahead_is_no_liar() {
        long ahead = CLOCK + 3_600_000;
        PeerId author = peer(1);
        Outcome first = records.offer(told(author, record(1).as(1, ahead)), author, 0, ahead);
        assertThat(first).isInstanceOf(Outcome.News.class);
        assertThat(offer(1, record(2).as(2, CLOCK))).isInstanceOf(Outcome.News.class);
        assertTampered(offer(1, record(3).as(3, CLOCK - 1)), Kind.TIME, author);
    }
}
