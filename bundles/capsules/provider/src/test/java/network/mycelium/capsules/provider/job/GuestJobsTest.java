package network.mycelium.capsules.provider.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GuestJobsTest {
    private static final JobSettings NOT_LOCALLY = new JobSettings(false, Access.FULL, 0.3, Duration.ofDays(1), 1000);

    private TestJobNetwork network;

    @BeforeEach
    void start(@TempDir Path temp) throws Exception {
        network = new TestJobNetwork(temp);
        network.write("books/one.txt", "one two");
    }

    @AfterEach
    void stop() throws Exception {
        network.close();
    }

    @Test
    void a_guest_runs_verified_jobs_and_sees_their_inputs_only_meanwhile() throws Exception {
        var oak = network.start("oak");
        network.guest("friend");

        assertThat(oak.run("--input books --verify 2").ok().error()).contains("friend", "2 of 2 agree");

        await().untilAsserted(() -> assertThat(oak.shown).isEmpty());
        assertThat(oak.run("--input books --verify 2").ok().error()).doesNotContain("From the cache");
        assertThat(oak.run("--salt other").ok().error()).doesNotContain("friend");
    }

    @Test
    void guests_alone_verify_nothing() throws Exception {
        var oak = network.start("oak");
        oak.settings = NOT_LOCALLY;
        network.guest("one");
        network.guest("two");

        assertThat(oak.run("--verify 2").error()).contains("Too few members other than guests");
    }

    @Test
    void a_runner_requires_proof_that_a_guest_has_its_inputs() throws Exception {
        network.runner("oak");
        var guest = network.guest("friend");
        network.market.unshare(guest.id);
        guest.settings = NOT_LOCALLY;

        assertThat(guest.run("--input books").ok().error()).contains("oak");

        guest.deniesBeingGuest = true;
        assertThat(guest.run("--input books --salt other").error()).contains("inputs that it has itself");
    }
}
