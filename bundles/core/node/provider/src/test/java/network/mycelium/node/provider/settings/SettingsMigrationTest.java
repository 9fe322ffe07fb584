package network.mycelium.node.provider.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import network.mycelium.testing.Format1Fixture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettingsMigrationTest {
    private static final String CACHE = "network.mycelium.repository.cache";

    @TempDir
    Path temp;

    private final List<SettingProblem> problems = new ArrayList<>();
    private Path config;
    private Path old;

    @BeforeEach
    void unpack() throws IOException {
        config = Format1Fixture.unpack(temp).resolve("founder/config");
        old = config.resolve("network/mycelium/repository/cache.config");
    }

    private Map<String, Map<String, String>> read() {
        Map<String, Map<String, String>> all = new TreeMap<>();
        new SettingsFolder(config)
                .read(problems)
                .forEach((pid, file) -> all.put(
                        pid,
                        file.entries().stream()
                                .collect(Collectors.toMap(SettingsFile.Entry::key, SettingsFile.Entry::value))));
        return all;
    }

    @Test
    void settings_are_converted_once_and_the_old_files_stay() throws IOException {
        byte[] before = Files.readAllBytes(old);
        assertThat(read())
                .containsOnly(
                        Map.entry(CACHE, Map.of("retention.hours", "6")),
                        Map.entry("network.mycelium.libp2p", Map.of("listen", "/ip4/127.0.0.1/tcp/0")));
        assertThat(old.resolveSibling("cache.config.format1")).hasBinaryContent(before);

        Files.delete(config.resolve(CACHE + ".conf"));
        assertThat(read()).doesNotContainKey(CACHE);
        assertThat(problems).isEmpty();
    }

    @Test
    void a_setting_that_the_new_file_has_already_wins_as_after_a_crash() throws IOException {
        Files.writeString(config.resolve(CACHE + ".conf"), "retention.hours = 7\n");
        assertThat(read().get(CACHE)).isEqualTo(Map.of("retention.hours", "7"));
        assertThat(old).doesNotExist();
    }

    @Test
    void typed_values_lists_secrets_and_factories_are_converted() throws IOException {
        Files.writeString(old, """
                .password="a\\=b\\ \\"c\\""
                hosts=[ \\
                  "a", \\
                  "b", \\
                  ]
                port=I"5"
                service.factoryPid="pool"
                service.pid="pool.1f"
                """);
        assertThat(read().get("pool~1f")).isEqualTo(Map.of(".password", "a=b \"c\"", "hosts", "a, b", "port", "5"));
        assertThat(problems).isEmpty();
    }

    @Test
    void a_damaged_file_is_reported_and_left_and_no_part_of_it_takes_effect() throws IOException {
        for (String damaged : List.of("quota.bytes=\"10", "a=\"1\"\nb=?\nc=\"2\"\n", "port=I\"x\"\n", "\0\0\0")) {
            problems.clear();
            Files.writeString(old, damaged);
            assertThat(read()).as(damaged).containsOnlyKeys("network.mycelium.libp2p");
            assertThat(problems).singleElement().asString().contains("cache.config", "cannot be converted");
            assertThat(old).hasContent(damaged);
        }
    }
}
