package network.mycelium.component.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import network.mycelium.component.Change.Kind;
import network.mycelium.files.Sha256;
import network.mycelium.node.health.HealthCheck.Problem;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.provider.publish.RepositoryPublisher;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BundledComponentsTest {
    private static final String ANY = "[1,2)";

    @TempDir
    Path home;

    private final Map<String, byte[]> jars = new HashMap<>();
    private Workbench bench;
    private BundledComponents bundled;
    private int builds;

    /// A bundled provider with its api, and a consumer from another source.
    @BeforeEach
    void loadFromTheFirstDistribution() throws Exception {
        install(api("1.0.0"), provider("1.0.0"));
        boot(false);
        bench.publish(Bundles.consumer("weather", "1.0.0", "api", ANY));
        bench.load("store").load("weather");
    }

    @AfterEach
    void close() throws Exception {
        bench.close();
    }

    private static TestBundle api(String version) {
        return Bundles.library("api", version);
    }

    private static TestBundle provider(String version) {
        return Bundles.provider("store", version, "api", ANY);
    }

    /// Replaces the distribution with another build, signed with another key.
    private void install(TestBundle... bundles) throws Exception {
        Path build = home.resolve("build" + ++builds);
        List<Path> files = new ArrayList<>();
        for (TestBundle bundle : bundles) {
            files.add(bundle.file("build", "" + builds).write(build));
            jars.put(Sha256.of(files.getLast()), Files.readAllBytes(files.getLast()));
        }
        Path repository = home.resolve("dist/repository");
        if (Files.exists(repository)) {
            Files.move(repository, build.resolve("replaced"));
        }
        var publisher = new RepositoryPublisher(build.resolve("archives"));
        publisher.generateKey(build.resolve("key"));
        publisher.publish(repository, build.resolve("key"), files);
        Files.writeString(repository.resolve("publisher"), publisher.keyId(build.resolve("key")));
    }

    private void boot(boolean isMember) throws Exception {
        List<String> cached = List.of();
        if (bench != null) {
            cached = List.copyOf(bench.store.cached);
            bench.close();
        }
        bench = new Workbench(home);
        bench.store.cached.addAll(cached);
        bench.store.source.putAll(jars);
        bundled = new BundledComponents(bench.index, bench.changes);
        bundled.upgradeAtBoot(bench.installed, bench.fetcher, isMember);
        assertThat(bench.runner.restore(bench.changes.set(), Duration.ofSeconds(30)))
                .isEmpty();
    }

    private Stream<String> problems() {
        return bundled.look().problems().stream().map(Problem::problem);
    }

    private void assertRunsTheDistribution() throws Exception {
        Set<String> installed = bench.installed.all().keySet();
        assertThat(installed)
                .containsAll(
                        bench.index.bundled().stream().map(BundleRef::sha256).toList())
                .hasSize(bench.index.bundled().size() + 1)
                .isEqualTo(bench.onDisk().running());
        assertThat(bench.active()).hasSameSizeAs(installed);
        assertThat(problems()).isEmpty();
    }

    @Test
    void another_build_replaces_the_old_bytes_before_they_start_and_brings_what_it_needs() throws Exception {
        install(
                api("1.0.0"),
                provider("1.0.0").add("Import-Package", Bundles.imports("extra", ANY)),
                Bundles.library("extra", "1.0.0"));
        boot(true);

        assertRunsTheDistribution();
        assertThat(bench.component("store@1.0.0").wishes()).containsExactly(Workbench.OPERATOR);
        long generation = bench.changes.set().generation();
        boot(true);
        assertThat(bench.changes.set().generation()).isEqualTo(generation);
    }

    @Test
    void a_node_without_a_network_follows_the_version_up_and_down() throws Exception {
        install(api("1.1.0"), provider("1.1.0"));
        boot(false);
        assertRunsTheDistribution();
        assertThat(bench.changes.set().components()).containsOnlyKeys("store@1.1.0", "weather@1.0.0");

        install(api("1.0.0"), provider("1.0.0"));
        boot(false);
        assertRunsTheDistribution();
    }

    @Test
    void a_member_keeps_a_pinned_version_and_says_so_until_the_directive_allows_the_new_one() throws Exception {
        install(api("1.1.0"), provider("1.1.0"));
        boot(true);
        bundled.upgrade(component -> Optional.empty());
        assertThat(problems()).singleElement().asString().endsWith("has not applied the network's directives yet");

        bundled.upgrade(component -> Optional.of("1.0.0"));
        assertThat(bench.active()).contains("api 1.0.0").hasSize(3);
        assertThat(problems())
                .containsExactly(
                        "store 1.0.0 was not upgraded to the distribution's 1.1.0: a directive or role pins 1.0.0");

        bundled.upgrade(component -> Optional.of(ANY));
        assertRunsTheDistribution();

        bench.change(Kind.ROLLBACK, "store");
        boot(true);
        bundled.upgrade(component -> Optional.of(""));
        assertThat(problems()).singleElement().asString().endsWith("it was rolled back");
    }

    @Test
    void a_version_from_another_source_stays() throws Exception {
        bench.publish(provider("1.0.5")).change(Kind.UPDATE, "store");
        install(api("1.0.0"), provider("1.0.0"));
        boot(false);

        assertThat(bench.changes.set().components()).containsOnlyKeys("store@1.0.5", "weather@1.0.0");
        assertThat(bench.active()).hasSize(3);
        assertThat(problems()).isEmpty();
    }

    @Test
    void a_quarantined_component_starts_again_with_its_new_build() throws Exception {
        bench.change(Kind.UNLOAD, "weather");
        bench.changes.quarantine(bench.component("store@1.0.0"), "it crashed", 1);
        install(api("1.0.0"), provider("1.0.0"));
        boot(false);

        assertThat(bench.component("store@1.0.0").quarantined()).isFalse();
        assertThat(bench.active()).hasSize(2);
    }

    @Test
    void if_the_new_bundles_do_not_resolve_the_old_ones_run_and_health_says_why() throws Exception {
        Set<String> before = bench.changes.set().running();
        install(api("1.0.0"), provider("1.0.0").add("Import-Package", Bundles.imports("missing", ANY)));
        boot(false);

        assertThat(bench.installed.all().keySet()).isEqualTo(before);
        assertThat(problems()).singleElement().asString().contains("store 1.0.0 was not upgraded", "missing");
    }
}
