package network.mycelium.backups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mycelium.node.backup.BackupPart.Item;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// With the host's restic and a directory.
@Tag("slow")
class ResticTest {
    @TempDir
    Path temp;

    private Target target;

    @BeforeEach
    void target() {
        target = new Target(temp.resolve("repository").toString(), Map.of(), "the passphrase");
    }

    private Restic prepared() throws IOException {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(":")).anyMatch(bin -> Files.exists(Path.of(bin, "restic"))),
                "restic is missing; scripts/test-needs installs it");
        Restic restic = Restic.of(target, temp);
        restic.create();
        return restic.with(restic.admitNodes());
    }

    private static BackupRun run(Restic restic, int second) {
        return new BackupRun(restic, "s", "n", "a node, named so", Instant.ofEpochSecond(second));
    }

    private static byte[] noise() {
        byte[] bytes = new byte[3 << 20];
        new Random(1).nextBytes(bytes);
        return bytes;
    }

    private List<Path> files(String directory) throws IOException {
        try (Stream<Path> all = Files.walk(temp.resolve("repository").resolve(directory))) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    @Test
    void a_repository_is_created_beside_the_home_or_in_place_of_a_missing_one_only_on_request() throws Exception {
        Restic restic = prepared();
        Path home = Files.createDirectory(temp.resolve("home"));
        var schedule =
                new Schedule(target, Duration.ofDays(1), Duration.ZERO, Retention.parse("last=1"), "s", Instant.EPOCH);
        assertThat(new TargetCheck(restic, home, Optional.of(schedule)).prepare(false))
                .contains("same file system");

        Files.move(temp.resolve("repository"), temp.resolve("unmounted"));
        assertThatThrownBy(restic::check).hasMessageContaining("Mount the target");
        assertThatThrownBy(() -> new TargetCheck(restic, home, Optional.of(schedule)).prepare(false))
                .hasMessageContaining("is missing or unreachable");
        var first = new TargetCheck(restic, home, Optional.empty());
        assertThatThrownBy(() -> first.prepare(false)).hasMessageContaining("same file system");
        assertThat(first.prepare(true)).startsWith("Created a repository");
        restic.check();
        Files.move(temp.resolve("repository"), temp.resolve("created"));
        assertThat(new TargetCheck(restic, Path.of("/proc"), Optional.empty()).prepare(false))
                .startsWith("Created a repository");
    }

    @Test
    void a_read_only_repository_is_read_and_a_write_names_the_cause() throws Exception {
        Restic restic = prepared();
        assumeTrue("root".equals(System.getProperty("user.name")), "only root mounts");
        run(restic, 1).store(List.of(new Item("c/v", out -> out.write(7))), List.of());
        Path program = Files.writeString(temp.resolve("read-only"), """
                #!/bin/sh
                exec unshare -m sh -c 'mount --bind -o ro "$0" "$0" && exec restic "$@"' "$RESTIC_REPOSITORY" "$@"
                """);
        assertThat(program.toFile().setExecutable(true)).isTrue();
        var readOnly = new Restic(program.toString(), target.forNodes(), temp, InstantSource.system());

        try (InputStream in =
                readOnly.open(readOnly.catalog().newest().get("c/v").id(), "c/v")) {
            assertThat(in).hasBinaryContent(new byte[] {7});
        }
        restic.checkWritable();
        assertThatThrownBy(readOnly::checkWritable).hasMessageContaining("read-only file system");
        assertThatThrownBy(() -> readOnly.store("host", "file", List.of(), out -> out.write(1)))
                .hasMessageContaining("read-only file system")
                .hasMessageNotContaining("runtime.");
    }

    @Test
    void a_missing_restic_is_named_with_its_remedy() {
        var restic = new Restic(temp.resolve("restic").toString(), target, temp, InstantSource.system());

        assertThatThrownBy(restic::exists).hasMessageContaining("apt-get install restic");
    }

    @Test
    void a_restic_that_keeps_retrying_to_open_the_repository_is_ended_with_its_reason() throws IOException {
        Path program = Files.writeString(temp.resolve("retrying"), """
                #!/bin/sh
                for i in 1 2 3; do echo "Stat(<config/>) returned error, retrying after $i: no such bucket" >&2; done
                exec sleep 900
                """);
        assertThat(program.toFile().setExecutable(true)).isTrue();

        assertThatThrownBy(new Restic(program.toString(), target, temp, InstantSource.system())::catalog)
                .hasMessageContaining("no such bucket");
    }

    @Test
    void backups_after_a_restore_keep_their_credentials_if_those_of_the_restore_cannot_write() throws IOException {
        Path program = Files.writeString(temp.resolve("guarded"), """
                #!/bin/sh
                [ "$B2_ACCOUNT_KEY" = reader ] || exit 0
                for i in 1 2 3; do echo "Save(<lock/1a>) returned error, retrying after $i: Access Denied" >&2; done
                exec sleep 900
                """);
        assertThat(program.toFile().setExecutable(true)).isTrue();
        Function<String, Target> with = key -> new Target("b2:home", Map.of("B2_ACCOUNT_KEY", key), "p");
        var reader = new Restic(program.toString(), with.apply("reader"), temp, InstantSource.system());

        assertThatThrownBy(reader::checkWritable).hasMessageContaining("Access Denied");
        assertThat(reader.writableOr(with.apply("old"))).isEqualTo(with.apply("old"));
        assertThat(reader.with(with.apply("new")).writableOr(with.apply("old"))).isEqualTo(with.apply("new"));
        assertThat(reader.writableOr(target)).isEqualTo(reader.target());
    }

    @Test
    void a_failed_item_does_not_count_and_a_damaged_one_is_not_read_to_an_end() throws Exception {
        Restic restic = prepared();
        var failing = new Item("c/failing", out -> {
            out.write(noise(), 0, 1 << 20);
            throw new IOException("the disk has failed");
        });

        run(restic, 0).store(List.of(new Item("c/v", out -> out.write(7))), List.of());
        var outcome = run(restic, 1).store(List.of(failing, new Item("c/v", out -> out.write(noise()))), List.of());

        assertThat(outcome.failures()).isEqualTo(Map.of("c/failing", "the disk has failed"));
        Restic byPassphrase = restic.with(target);
        Map<String, Snapshot> newest = byPassphrase.catalog().newest();
        assertThat(newest).containsOnlyKeys("c/v");
        try (InputStream in = byPassphrase.open(newest.get("c/v").id(), "c/v")) {
            assertThat(in).hasBinaryContent(noise());
        }
        for (Path pack : files("data")) {
            byte[] bytes = Files.readAllBytes(pack);
            bytes[bytes.length / 2] ^= (byte) (bytes.length > 1 << 20 ? 1 : 0);
            Files.delete(pack);
            Files.write(pack, bytes);
        }
        var sources = new ItemSources(earlier -> "take " + earlier.time());
        var plan = new RestorePlan(target, "s", true, List.of(RestorePlan.Pending.of(newest.get("c/v"), true)));
        var damaged = sources.stored(plan.items().getFirst(), restic, "s").content();
        try (InputStream in = damaged.open()) {
            assertThatThrownBy(in::readAllBytes).hasMessageContainingAll("is damaged", "`take " + Instant.EPOCH);
        }
        // Without another download.
        assertThatThrownBy(damaged::open).hasMessageContaining("is damaged");
        var earlier = plan.with(restic.catalog().until(Instant.EPOCH), sources::isDamaged);
        try (InputStream in = sources.stored(earlier.items().getFirst(), restic, "s")
                .content()
                .open()) {
            assertThat(in).hasBinaryContent(new byte[] {7});
        }
        assertThatThrownBy(restic.with(new Target(target.location(), Map.of(), "another"))::exists)
                .hasMessageContaining("another passphrase");
    }

    @Test
    void an_exclusive_lock_that_is_not_renewed_is_named_instead_of_awaited() throws Exception {
        Path stub = Files.writeString(temp.resolve("locked"), """
                #!/bin/sh
                case $1 in
                list) printf '%064d\\n' 0 ;;
                cat) echo '{"time": "2026-01-01T03:00:00Z", "exclusive": true, "hostname": "oak"}' ;;
                esac
                """);
        Files.setPosixFilePermissions(stub, PosixFilePermissions.fromString("rwx------"));
        Function<String, Restic> at =
                time -> new Restic(stub.toString(), target, temp, InstantSource.fixed(Instant.parse(time)));

        assertThat(at.apply("2026-01-01T03:06:00Z").isPruning()).isTrue();
        assertThatThrownBy(at.apply("2026-01-01T03:08:00Z")::isPruning)
                .hasMessageContainingAll("oak has locked", "expires at 2026-01-01T03:30:00Z");
    }

    @Test
    void the_lock_of_a_killed_restic_is_removed_once_it_is_old() throws Exception {
        Restic restic = prepared();
        run(restic, 1).store(List.of(), List.of());
        run(restic, 2).store(List.of(), List.of());
        var killed = new ProcessBuilder("restic", "backup", "--stdin", "--no-cache");
        killed.environment()
                .putAll(Map.of("RESTIC_REPOSITORY", target.location(), "RESTIC_PASSWORD", target.password()));
        Process process = killed.start();
        await().atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .until(() -> files("locks").stream()
                        .anyMatch(lock -> lock.getFileName().toString().length() == 64));
        process.toHandle().destroyForcibly();
        process.waitFor();
        List<Snapshot> expired = restic.catalog().expired("s", Retention.parse("last=1"));

        assertThat(restic.remove(expired))
                .as("it could be that of a host with the same name")
                .isFalse();
        var later = new Restic(
                "restic",
                restic.target(),
                restic.cache(),
                InstantSource.offset(InstantSource.system(), Duration.ofHours(1)));
        assertThat(later.remove(expired)).isTrue();

        assertThat(files("locks")).isEmpty();
        assertThat(restic.catalog().manifests()).extracting(Snapshot::time).containsExactly(Instant.ofEpochSecond(2));
    }
}
