package network.mycelium.component.provider.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import network.mycelium.component.DirectedComponents.Terms;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;

/// Directed settings in a real Configuration Admin, beside those of the operator's file.
class HeldTermsTest {
    @TempDir
    Path home;

    private ConfiguredFramework framework;
    private HeldTerms terms;

    @BeforeEach
    void begin() throws Exception {
        framework = new ConfiguredFramework(home);
        terms = open();
    }

    @AfterEach
    void end() throws Exception {
        terms.close();
        framework.close();
    }

    private HeldTerms open() {
        return new HeldTerms(
                framework.context,
                framework.configurations,
                home.resolve("directed"),
                ConfiguredFramework::isOfComponent,
                Set.of("a")::contains,
                () -> false);
    }

    private static Terms terms(String component, String... settings) {
        Map<String, String> all = new TreeMap<>();
        for (int i = 0; i < settings.length; i += 2) {
            all.put(settings[i], settings[i + 1]);
        }
        return new Terms(component, all, false);
    }

    private void configured(String pid, Map<String, Object> expected) throws Exception {
        assertThat(framework.configured(pid)).contains(expected);
    }

    @Test
    void a_bundle_that_comes_later_has_its_settings_typed_before_it_starts() throws Exception {
        terms.hold(List.of(terms("a (policy)", "other.pid/port", "7")));
        assertThat(terms.problems().get("a (policy)")).hasSize(1);
        terms.hold(List.of(terms("a", "test.pid/port", "7", "test.pid/hosts", "x, y")));
        assertThat(framework.configured("test.pid")).isEmpty();
        assertThat(terms.problems().get("a")).singleElement().asString().contains("settings test.pid");
        Bundle bundle = framework.install("a", ConfiguredFramework.METATYPE);
        bundle.start();
        configured("test.pid", Map.of("port", 7, "hosts", List.of("x", "y")));
        assertThat(terms.problems()).isEmpty();
        bundle.uninstall();
        assertThat(framework.configured("test.pid")).isEmpty();
    }

    @Test
    void what_the_operator_set_stays_his_and_what_is_directed_comes_and_goes_under_it() throws Exception {
        framework.install("a", ConfiguredFramework.METATYPE).start();
        framework.own("test.pid", Map.of("port", 99));
        terms.hold(List.of(terms("a", "test.pid/port", "7", "test.pid/level", "low")));
        configured("test.pid", Map.of("port", 99, "level", "low"));
        // He changes his file: what is written is his alone.
        framework.own("test.pid", Map.of("hosts", new String[] {"z"}));
        configured("test.pid", Map.of("hosts", List.of("z"), "port", 7, "level", "low"));
        terms.hold(List.of(terms("a", "test.pid/level", "high")));
        configured("test.pid", Map.of("hosts", List.of("z"), "level", "high"));
        framework.forget("test.pid");
        configured("test.pid", Map.of("level", "high"));
        framework.own("test.pid", Map.of("LEVEL", "low"));
        configured("test.pid", Map.of("LEVEL", "low"));
        terms.hold(List.of());
        configured("test.pid", Map.of("LEVEL", "low"));
        framework.forget("test.pid");
        assertThat(framework.configured("test.pid")).isEmpty();
    }

    @Test
    void who_is_configured_is_told_of_no_change_where_there_is_none() throws Exception {
        framework.install("a", ConfiguredFramework.METATYPE).start();
        List<Map<String, Object>> told = framework.listen("test.pid");
        await().until(() -> told.size() == 1);
        terms.hold(List.of(terms("a", "test.pid/port", "7")));
        await().until(() -> told.size() == 2);
        terms.hold(List.of(terms("a", "test.pid/port", "7"), terms("b", "other.pid/x", "1")));
        framework
                .install("b", ConfiguredFramework.METATYPE.replace("test.pid", "b.pid"))
                .start();
        terms.hold(List.of(terms("a", "test.pid/port", "8")));
        await().until(() -> told.size() >= 3);
        assertThat(told).containsExactly(Map.of(), Map.of("port", 7), Map.of("port", 8));
    }

    @Test
    void who_is_configured_never_sees_what_the_operator_set_without_what_is_directed() throws Exception {
        framework.install("a", ConfiguredFramework.METATYPE).start();
        terms.hold(List.of(terms("a", "test.pid/port", "7")));
        List<Map<String, Object>> told = framework.listen("test.pid");
        await().until(() -> told.size() == 1);
        framework.own("test.pid", Map.of("level", "low"));
        framework.own("test.pid", Map.of("level", "high", "port", 9));
        framework.own("test.pid", Map.of("level", "high"));
        await().until(() -> told.size() == 4);
        assertThat(told)
                .containsExactly(
                        Map.of("port", 7),
                        Map.of("level", "low", "port", 7),
                        Map.of("level", "high", "port", 9),
                        Map.of("level", "high", "port", 7));
    }

    @Test
    void what_is_unknown_wrong_or_set_by_another_is_told_and_stops_no_other() throws Exception {
        framework.install("a", ConfiguredFramework.METATYPE).start();
        terms.hold(List.of(
                terms("a", "test.pid/port", "70000", "test.pid/levle", "low", "test.pid/hosts", "x", "nonsense", "1"),
                terms("b", "test.pid/hosts", "y")));
        configured("test.pid", Map.of("hosts", List.of("x")));
        assertThat(terms.problems().get("a"))
                .hasSize(3)
                .anyMatch(p -> p.contains("port takes a whole number from 1 to 65535, not 70000"))
                .anyMatch(p -> p.contains("no setting levle in test.pid. There are: port, hosts, level, word"))
                .anyMatch(p -> p.contains("Invalid setting \"nonsense\""));
        assertThat(terms.problems().get("b")).containsExactly("test.pid/hosts is set by what is directed of a");
    }

    @Test
    void the_core_is_not_set_by_directives() throws Exception {
        terms.hold(List.of(terms("a", "core.pid/port", "7")));
        framework
                .context
                .installBundle(
                        "core:x",
                        new java.io.ByteArrayInputStream(ConfiguredFramework.jar(
                                "core", ConfiguredFramework.METATYPE.replace("test.pid", "core.pid"))))
                .start();
        assertThat(framework.configured("core.pid")).isEmpty();
    }

    @Test
    void a_configuration_of_a_factory_has_its_name() throws Exception {
        framework
                .install("a", ConfiguredFramework.METATYPE.replace("pid=", "factoryPid="))
                .start();
        terms.hold(List.of(terms("a", "test.pid~main/port", "7", "test.pid/port", "8")));
        configured("test.pid~main", Map.of("port", 7));
        assertThat(terms.problems().get("a")).singleElement().asString().contains("say test.pid~NAME/port");
        terms.hold(List.of());
        assertThat(framework.configured("test.pid~main")).isEmpty();
    }

    @Test
    void what_was_held_holds_again_after_a_restart_and_a_damaged_file_counts_as_none() throws Exception {
        var once = new Terms("b", Map.of(), true);
        terms.hold(List.of(terms("a", "test.pid/port", "7"), once));
        terms.close();
        framework.close();
        framework = new ConfiguredFramework(home);
        terms = open();
        assertThat(terms.held()).contains(once);
        framework.install("a", ConfiguredFramework.METATYPE).start();
        configured("test.pid", Map.of("port", 7));
        byte[] good = Files.readAllBytes(home.resolve("directed"));
        long seed = Seeds.first();
        var random = new Random(seed);
        for (int i = 0; i < 500; i++) {
            byte[] bad = java.util.Arrays.copyOf(good, random.nextInt(good.length + 1));
            if (bad.length == good.length) {
                bad[random.nextInt(bad.length)] ^= (byte) (1 << random.nextInt(8));
            }
            Files.write(home.resolve("damaged"), bad);
            assertThat(new TermsFile(home.resolve("damaged")).read()).isEmpty();
        }
    }

    @Test
    void an_instance_that_needs_a_fence_is_not_configured_before_it_has_one_again() throws Exception {
        String factory = ConfiguredFramework.METATYPE.replace("pid=", "factoryPid=");
        var free = new Terms("a/free", Map.of("test.pid~free/port", "7"), false);
        var fenced = new Terms("a/fenced", Map.of("test.pid~fenced/port", "8"), true);
        framework.install("a", factory).start();
        terms.hold(List.of(free, fenced));
        configured("test.pid~fenced", Map.of("port", 8));
        terms.close();
        framework.close();
        framework = new ConfiguredFramework(home);
        terms = open();
        framework.install("a", factory).start();
        configured("test.pid~free", Map.of("port", 7));
        assertThat(framework.configured("test.pid~fenced")).isEmpty();
        assertThat(terms.held()).containsExactly(free);
        terms.hold(List.of(free, fenced));
        configured("test.pid~fenced", Map.of("port", 8));
    }

    @Test
    void a_file_that_cannot_be_read_is_replaced_also_if_nothing_is_directed() throws Exception {
        terms.close();
        Files.write(home.resolve("directed"), new byte[9]);
        terms = open();
        assertThat(terms.isLost()).isTrue();
        terms.hold(List.of());
        terms.close();
        terms = open();
        assertThat(terms.isLost()).isFalse();
    }

    @Test
    void what_cannot_be_kept_on_the_disk_does_not_hold() throws Exception {
        framework.install("a", ConfiguredFramework.METATYPE).start();
        Files.createDirectories(home.resolve("directed/in-the-way"));
        assertThatThrownBy(() -> terms.hold(List.of(terms("a", "test.pid/port", "7"))))
                .isInstanceOf(IOException.class);
        assertThat(framework.configured("test.pid")).isEmpty();
        assertThat(terms.held()).isEmpty();
    }
}
