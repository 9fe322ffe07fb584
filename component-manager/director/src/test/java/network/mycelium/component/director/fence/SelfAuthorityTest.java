package network.mycelium.component.director.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import network.mycelium.component.director.fence.EpochFile.Content;
import network.mycelium.component.director.fence.EpochFile.Use;
import network.mycelium.component.fence.FenceTerm;
import network.mycelium.component.fence.FencingAuthority.Grant;
import network.mycelium.component.fence.FencingException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node that grants itself, over restarts, power cuts and damage.
class SelfAuthorityTest {
    @TempDir
    Path home;

    private long now;
    private Duration term = FenceTerm.DEFAULT;

    private SelfAuthority start() {
        return new SelfAuthority(new EpochFile(home), () -> term, () -> now);
    }

    private void pass(int seconds) {
        now += seconds * 1_000_000_000L;
    }

    @Test
    void tokens_grow_over_restarts_and_who_ended_well_waits_for_nothing() throws Exception {
        long last = 0;
        for (int i = 0; i < 5; i++) {
            SelfAuthority self = start();
            for (String name : List.of("a", "b", "a")) {
                Grant grant = self.acquire(name);
                assertThat(grant.token()).isGreaterThan(last);
                last = grant.token();
                self.release(grant);
            }
        }
    }

    @Test
    void who_died_with_a_fence_waits_until_what_ran_for_it_has_ended() throws Exception {
        Grant before = start().acquire("a");
        SelfAuthority self = start();
        assertThatThrownBy(() -> self.acquire("b"))
                .isInstanceOf(FencingException.class)
                .hasMessage("A fence is available again in 15 s: this node died while it held fences.");
        pass(15);
        assertThat(self.acquire("a").token()).isGreaterThan(before.token());
    }

    @Test
    void nobody_else_has_a_name_before_the_term_of_the_last_grant_is_over() throws Exception {
        SelfAuthority self = start();
        Grant grant = self.acquire("a");
        pass(14);
        assertThat(self.renew(grant)).isTrue();
        pass(14);
        assertThatThrownBy(() -> self.acquire("a")).hasMessageContaining("in 1 s: it was held here a moment ago");
        assertThat(self.acquire("b").token()).isGreaterThan(grant.token());
        pass(1);
        assertThat(self.renew(grant)).isFalse();
        assertThat(self.acquire("a").token()).isGreaterThan(grant.token());
    }

    @Test
    void a_node_that_comes_back_from_a_backup_gives_no_token_that_it_gave_since() throws Exception {
        start().acquire("a");
        byte[] backup = new EpochFile(home).afterRestore();
        long last = 0;
        for (int i = 0; i < 20; i++) {
            SelfAuthority self = start();
            pass(20);
            last = self.acquire("a").token();
        }
        Files.write(home.resolve("fences"), backup);
        Files.write(home.resolve("fences.copy"), backup);
        assertThat(start().acquire("a").token()).isGreaterThan(last);
    }

    @Test
    void after_another_authority_it_begins_a_later_epoch() throws Exception {
        var file = new EpochFile(home);
        var self = new SelfAuthority(file, () -> term, () -> now);
        Grant first = self.acquire("a");
        self.release(first);
        file.write(new Content(77, Use.FREE));
        assertThat(self.acquire("a").epoch()).isEqualTo(78);
        assertThat(self.renew(first)).isFalse();
    }

    @Test
    void one_damaged_or_missing_copy_costs_nothing() throws Exception {
        for (String name : List.of("fences", "fences.copy")) {
            for (boolean missing : new boolean[] {true, false}) {
                SelfAuthority self = start();
                Grant last = self.acquire("a");
                self.release(last);
                if (missing) {
                    Files.delete(home.resolve(name));
                } else {
                    flip(home.resolve(name));
                }
                SelfAuthority next = start();
                Grant grant = next.acquire("a");
                assertThat(grant.token()).isGreaterThan(last.token());
                next.release(grant);
            }
        }
    }

    /// One digit of the epoch is another.
    private static void flip(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[6] ^= 1;
        Files.write(file, bytes);
    }

    @Test
    void a_power_cut_between_the_copies_loses_no_epoch() throws Exception {
        start().acquire("a");
        byte[] older = Files.readAllBytes(home.resolve("fences.copy"));
        SelfAuthority next = start();
        pass(15);
        Grant last = next.acquire("a");
        Files.write(home.resolve("fences.copy"), older);
        pass(15);
        SelfAuthority self = start();
        pass(15);
        assertThat(self.acquire("a").token()).isGreaterThan(last.token());
    }

    @Test
    void with_both_copies_damaged_it_grants_nothing_and_says_what_to_do() throws Exception {
        start().acquire("a");
        flip(home.resolve("fences"));
        Files.write(home.resolve("fences.copy"), new byte[0]);
        SelfAuthority self = start();
        assertThatThrownBy(() -> self.acquire("a")).hasMessageContaining("forget them, then remove both");
        Files.delete(home.resolve("fences"));
        Files.delete(home.resolve("fences.copy"));
        assertThat(start().acquire("a").epoch()).isEqualTo(1);
    }

    @Test
    void a_lease_keeps_the_term_it_was_granted_with_when_the_setting_is_lowered() throws Exception {
        var self = new SelfAuthority(new EpochFile(home), () -> term, () -> now);
        var first = self.acquire("job");
        term = Duration.ofSeconds(6);
        assertThat(self.renew(first)).isTrue();

        now += FenceTerm.DEFAULT.toNanos() - 1;
        assertThatThrownBy(() -> self.acquire("job")).hasMessageContaining("it was held here a moment ago");
        now += 1;
        assertThat(self.acquire("job").term()).isEqualTo(term);
    }
}
