package network.mycelium.capsules.provider.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import network.mycelium.capsules.provider.task.JobSettings;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    /// The connection and the grant stay, so only the revocation can end the task.
    @ParameterizedTest
    @CsvSource({"friend, friend", "oak, this node"})
    void a_revocation_stops_a_task_and_the_job_says_so(String revoked, String named) throws Exception {
        var oak = network.start("oak");
        var friend = network.guest("friend");
        String job = oak.detach("--verify 2 pause");
        await().until(() -> friend.wasm.running.get() == 1);
        network.certify(revoked, Access.RESTRICTED, true);
        assertThat(oak.job("wait " + job).error())
                .contains("Too few members remain to run it. The membership of %s is revoked.".formatted(named));
        network.awaitNothingRuns();
    }

    @Test
    void a_job_is_judged_by_the_present_offers() throws Exception {
        var oak = network.start("oak");
        var friend = network.guest("friend");
        oak.jobs.directory.readOffers();
        network.market.unshare(friend.id);
        network.skip(Duration.ofSeconds(4));
        assertThat(oak.run("--verify 2 --detach").error()).contains("only oak can");
    }
}
