package network.mycelium.updater;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import network.mycelium.component.ComponentProgress.Pending;
import network.mycelium.updater.archive.SignedArchive;
import network.mycelium.updater.slot.Slots;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class UpdaterTest {
    @TempDir
    Path temp;

    private SimulatedHost host;

    @BeforeEach
    void boot() throws Exception {
        host = new SimulatedHost(temp, new TestRelease("1.0.0", "").archive());
        host.published.put("2.0.0", new TestRelease("2.0.0", "").archive());
        host.boot();
    }

    private Pending pending() {
        return host.updater.pending("2.0.0").orElseThrow();
    }

    private void beginTrial() throws Exception {
        host.wanted = Optional.of("2.0.0");
        host.steps(5);
        host.boot();
    }

    private void assertRefused(SignedArchive archive, String reason) throws Exception {
        host.published.put("2.0.0", archive);
        host.updater.retry();
        host.direct("2.0.0");

        assertThat(pending().failed()).isTrue();
        assertThat(pending().detail()).contains("stays on 1.0.0", reason);
        assertThat(host.boots).containsExactly("1.0.0");
        assertThat(host.slots.incoming()).doesNotExist();
        assertThat(host.home.resolve("distributions/a")).doesNotExist();
        assertThat(host.home.resolve("cache")).isEmptyDirectory();
    }

    @Test
    void updates_alternate_between_the_slots_and_a_rollback_downloads_nothing() throws Exception {
        host.published.put("3.0.0", new TestRelease("3.0.0", "").archive());
        host.published.put("4.0.0", new TestRelease("4.0.0", "").archive());

        for (String step : new String[] {"2.0.0 a", "3.0.0 b", "4.0.0 a", "3.0.0 b", "1.0.0 installed"}) {
            host.direct(step.split(" ")[0]);
            assertThat(host.version() + " " + host.slots.current()).isEqualTo(step);
            assertThat(host.updater.pending(host.version())).isEmpty();
        }
        assertThat(host.downloads).isEqualTo(3);
    }

    @Test
    void a_trial_passes_only_after_a_whole_healthy_window() throws Exception {
        beginTrial();
        host.steps(3);
        host.problem = Optional.of(new UpdatedNode.Regression("component weather is FAILED", false));
        host.steps(100);
        assertThat(pending()).isEqualTo(new Pending(false, "on trial, and not healthy: component weather is FAILED"));
        assertThat(host.slots.reason()).isEqualTo("component weather is FAILED");

        host.problem = Optional.empty();
        host.steps(3);
        assertThat(host.slots.current()).isEqualTo(Slots.INSTALLED);
        host.steps(1);
        assertThat(host.slots.current()).isEqualTo("a");
    }

    @Test
    void a_health_check_that_fails_now_and_then_only_pauses_the_window() throws Exception {
        beginTrial();
        for (int pin = 0; pin < 3; pin++) {
            host.problem = Optional.of(new UpdatedNode.Regression("health check ipfs reports: a new pin", true));
            host.steps(100);
            assertThat(host.slots.current()).isEqualTo(Slots.INSTALLED);
            host.problem = Optional.empty();
            host.steps(2);
        }

        assertThat(host.slots.current()).isEqualTo("a");
    }

    @Test
    void a_rollback_during_the_trial_returns_at_once() throws Exception {
        beginTrial();

        host.direct("1.0.0");

        assertThat(host.boots).containsExactly("1.0.0", "2.0.0", "1.0.0");
        assertThat(host.slots.lastFailed()).isEmpty();
    }

    @Test
    void a_version_that_does_not_boot_is_started_twice_and_then_only_on_request() throws Exception {
        host.published.put("2.0.0", new TestRelease("2.0.0", "exit 70").archive());

        host.direct("2.0.0");
        host.boot();
        host.direct("2.0.0");

        assertThat(host.boots).containsExactly("1.0.0", "2.0.0", "2.0.0", "1.0.0", "1.0.0");
        assertThat(pending().detail()).endsWith("it ended twice during its trial: its process exited with code 70");

        host.published.put("2.0.0", new TestRelease("2.0.0", "").archive());
        host.updater.retry();
        host.direct("2.0.0");
        assertThat(host.version()).isEqualTo("2.0.0");
    }

    @Test
    void a_failed_version_is_tried_again_after_another_was_directed() throws Exception {
        host.published.put("2.0.0", new TestRelease("2.0.0", "exit 70").archive());
        host.direct("2.0.0");

        host.direct("1.0.0");

        assertThat(host.updater.failure()).isEmpty();
        assertThat(host.slots.failed()).isEmpty();
        assertThat(host.slots.lastFailed()).contains(new Slots.Entry("a", "2.0.0"));
    }

    @Test
    void an_archive_with_a_bad_signature_is_not_unpacked() throws Exception {
        SignedArchive good = host.published.get("2.0.0");
        SignedArchive other = new TestRelease("2.0.0", "changed").archive();

        assertRefused(new TestRelease("2.0.0", "").archive(TestRelease.newKey()), "not signed by the release key");
        assertRefused(new SignedArchive(other.content(), other.size(), good.signature()), "not signed");
        assertRefused(new SignedArchive(good.content(), good.size(), new byte[3]), "not signed");
        assertThat(host.home.resolve("distributions")).doesNotExist();
    }

    @Test
    void an_archive_that_does_not_fit_this_node_is_refused() throws Exception {
        // The header of a program for the Motorola 68000.
        String foreign = "\177ELF" + "\0".repeat(14) + "\4\0";

        assertRefused(
                new TestRelease("2.0.0", "").with("runtime/bin/java", foreign).archive(), "another architecture");
        assertRefused(
                new TestRelease("2.0.0", "")
                        .with("runtime/bin/java", "#!/bin/sh\necho GLIBC_2.99 not found; exit 1")
                        .archive(),
                "(exit code 1): GLIBC_2.99 not found");
        assertRefused(new TestRelease("3.0.0", "").archive(), "contains version \"3.0.0\"");
        assertRefused(new TestRelease("2.0.0", "").with("release.pub", "other").archive(), "another key");
        assertRefused(
                new TestRelease("2.0.0", "").with("core/00-core/format", "4").archive(), "has format 4");
    }

    @Test
    void a_full_disk_and_a_missing_download_are_retried() throws Exception {
        SignedArchive archive = host.published.remove("2.0.0");
        host.direct("2.0.0");
        assertThat(pending()).isEqualTo(new Pending(false, "waiting to retry: no member has it"));

        host.published.put("2.0.0", archive);
        host.disk.free = 60_000_000;
        host.direct("2.0.0");
        assertThat(host.updater.obstacle()).endsWith("is too full; free at least 8 MB");

        host.disk.free = 70_000_000;
        host.direct("2.0.0");
        assertThat(host.version()).isEqualTo("2.0.0");
    }

    @Test
    void a_node_whose_installed_script_is_gone_does_not_restart() throws Exception {
        Files.delete(host.installed.resolve("lib/slots.sh"));

        assertRefused(host.published.get("2.0.0"), "is gone or too old");
    }

    @Test
    void updates_are_off_by_default_where_a_package_manager_installed_the_node() throws Exception {
        Optional<Path> packaged = Optional.of(Path.of("/usr/lib/mycelium"));
        Optional<Path> unpacked = Optional.of(Path.of("/usr/local/lib/mycelium"));
        assertThat(UpdaterComponent.whyDisabled("true", packaged)).isEmpty();
        assertThat(UpdaterComponent.whyDisabled("auto", unpacked)).isEmpty();
        assertThat(UpdaterComponent.whyDisabled("false", unpacked)).isPresent();
        assertThat(UpdaterComponent.whyDisabled("maybe", unpacked)).isPresent();
        assertThat(UpdaterComponent.whyDisabled("true", Optional.empty())).isPresent();

        host.settings = new Updater.Settings(
                UpdaterComponent.whyDisabled("auto", packaged), Duration.ZERO, Duration.ofHours(1));
        host.boots.clear();
        host.boot();

        assertRefused(host.published.get("2.0.0"), "a package manager owns /usr/lib/mycelium");
        assertThat(host.downloads).isZero();
    }
}
