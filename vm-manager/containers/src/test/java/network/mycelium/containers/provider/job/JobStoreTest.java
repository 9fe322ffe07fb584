package network.mycelium.containers.provider.job;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import java.util.Set;
import network.mycelium.containers.core.Deployment;
import network.mycelium.spores.CoordinationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JobStoreTest {
    private final StoredJobs jobs = new StoredJobs();
    private final JobStore store = jobs.store;
    private final Deployment job = jobs.deploy("'job': {}");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # runs                  | started | completed
                                    | false   | false
            1:succeeded             | false   | false
            1:succeeded 2:new       | false   | false
            1:succeeded 2:running   | true    | false
            2:failed                | true    | false
            2:failed 2:succeeded    | true    | true
            2:succeeded 2:failed    | true    | true
            2:succeeded 2:new       | true    | true
            """)
    void only_runs_of_the_current_revision_meet_a_dependency_also_without_a_majority(
            String runs, boolean isStarted, boolean isCompleted) {
        Deployment second = jobs.deploy("'job': {}, 'image': 'b'");
        jobs.put(second, runs);
        jobs.hasMajority = false;

        assertThat(store.unmet(second, false).isEmpty()).isEqualTo(isStarted);
        assertThat(store.unmet(second, true).isEmpty()).isEqualTo(isCompleted);
    }

    @Test
    void a_success_counts_after_its_run_has_left_the_history() {
        jobs.put(job, "1:succeeded" + " 1:failed".repeat(10));

        assertThat(store.unmet(job, true)).isEmpty();
    }

    @Test
    void a_dependent_is_told_of_a_failure_of_the_current_revision_only() {
        jobs.put(job, "1:failed");

        assertThat(store.unmet(job, true)).contains("its run 1 failed: no disk");
        assertThat(store.unmet(jobs.deploy("'job': {}, 'image': 'b'"), true)).isEqualTo(Optional.of(""));
    }

    @Test
    void a_dependent_waits_and_says_why_while_the_store_is_not_loaded() {
        store.coordination = null;

        assertThat(store.unmet(job, false).orElseThrow()).contains("spores is not loaded");
    }

    @Test
    void a_job_that_is_deployed_anew_has_not_completed() {
        jobs.put(job, "1:succeeded");
        jobs.directives.clear();

        assertThat(store.unmet(jobs.deploy("'job': {}"), true)).isPresent();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[]",
                "{}",
                "{'format': 2}",
                "{'format': 1, 'marks': ['noon']}",
                "{'format': 1, 'attempts': -1}",
                "{'format': 1, 'runs': [{'done': '?'}]}",
                "{'format': 1, 'runs': [{'status': 'paused'}]}"
            })
    void an_unreadable_record_is_not_taken_for_a_job_that_never_ran(String value) {
        jobs.put(JobStore.key(job), value.replace('\'', '"').getBytes(UTF_8));

        assertThatThrownBy(() -> store.read(job))
                .isInstanceOf(CoordinationException.class)
                .hasMessageContainingAll(JobStore.key(job), "`spore delete`");
    }

    @Test
    void all_readable_records_are_listed_however_many() throws CoordinationException {
        jobs.put(JobStore.PREFIX + "0", new byte[0]);
        for (int i = 1; i <= 600; i++) {
            jobs.put(JobStore.PREFIX + i, JobCodec.write(JobRecord.EMPTY));
        }

        assertThat(store.readAll()).hasSize(600);
    }

    @Test
    void the_record_of_a_removed_job_keeps_its_runs_and_its_expiry_is_not_renewed() throws CoordinationException {
        Deployment kept = jobs.deploy("'name': 'kept', 'job': {}");
        jobs.put(job, "1:succeeded");
        jobs.put(kept, "1:succeeded");

        store.retireOthers(Set.of(JobStore.key(kept)));
        store.retireOthers(Set.of(JobStore.key(kept)));

        assertThat(jobs.expiring).containsExactly(JobStore.key(job));
        assertThat(store.unmet(job, true)).isEmpty();
    }

    @Test
    void a_record_that_another_node_just_wrote_does_not_expire() throws CoordinationException {
        jobs.put(job, "1:running");
        jobs.meanwhile = () -> jobs.put(job, "1:succeeded");

        store.retireOthers(Set.of());

        assertThat(jobs.expiring).isEmpty();
        assertThat(store.unmet(job, true)).isEmpty();
    }

    @Test
    void an_unreadable_record_does_not_keep_those_of_other_removed_jobs() throws CoordinationException {
        jobs.put(JobStore.PREFIX + "a", "{\"format\": 2}".getBytes(UTF_8));
        jobs.put(job, "1:succeeded");

        store.retireOthers(Set.of());

        assertThat(jobs.expiring).containsExactly(JobStore.key(job));
    }
}
