package network.mycelium.repository.maven;

import static network.mycelium.repository.maven.MavenFixture.bundle;
import static network.mycelium.repository.maven.MavenFixture.byId;
import static network.mycelium.repository.maven.MavenFixture.dependency;
import static network.mycelium.repository.maven.MavenFixture.headers;
import static network.mycelium.repository.maven.MavenFixture.plain;
import static network.mycelium.repository.maven.MavenFixture.pom;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.zip.ZipFile;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.SourceConverter.Result;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CoordinatesConversionTest {
    private MavenFixture maven;

    @BeforeEach
    void repository(@TempDir Path temp) throws IOException {
        maven = new MavenFixture(temp);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mvn:org.example/app/1.0",
                "mvn:org.example/app/1.0/bundle",
                "mvn:org.example:app:1.0",
                "org.example:app:jar:1.0",
                "mvn:org.example/app/[1,2)"
            })
    void coordinates_bring_their_runtime_dependencies_and_no_others(String source) throws Exception {
        Path jar = maven.deploy(
                "app",
                "1.0",
                bundle("app", "1.0.0"),
                dependency("lib", "1.0", ""),
                dependency("tests", "1.0", "<scope>test</scope>"),
                dependency("container", "1.0", "<scope>provided</scope>"),
                dependency("extra", "1.0", "<optional>true</optional>"));
        maven.put(
                "app/maven-metadata.xml",
                "<metadata><versioning><versions><version>1.0</version></versions></versioning></metadata>");
        maven.deploy("lib", "1.0", bundle("lib", "1.0.0"), dependency("driver", "2.0", "<scope>runtime</scope>"));
        maven.deploy("driver", "2.0", bundle("driver", "2.0.0"));

        Result result = maven.convert(source);
        assertThat(byId(result)).containsOnlyKeys("app 1.0.0", "lib 1.0.0", "driver 2.0.0");
        assertThat(byId(result).get("app 1.0.0").file()).hasSameBinaryContentAs(jar);
        assertThat(byId(result).get("lib 1.0.0").license()).isEqualTo("License of lib");
        assertThat(result.warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"mvn:", "mvn:g/a", "mvn:g/a/", "mvn:g/../1", "mvn:g/a/1/jar/c/more", "mvn:g/a/1/jar/.."})
    void malformed_coordinates_are_refused_with_the_expected_form(String source) {
        assertThatThrownBy(() -> maven.convert(source)).hasMessageContaining("expected mvn:GROUP/ARTIFACT/VERSION");
    }

    @Test
    void a_plain_jar_is_downloaded_unchanged_and_without_its_dependencies() throws Exception {
        Path jar = maven.deploy("app", "1.0", MavenFixture.plain("a.App"), dependency("gone", "1.0", ""));
        assertThat(maven.converter.download("org.example:app:1.0")).hasSameBinaryContentAs(jar);
        assertThatThrownBy(() -> maven.converter.download("org.example:gone:1.0"))
                .hasMessageContaining("cannot be resolved");
    }

    @Test
    void each_download_and_each_wrapped_jar_is_reported() throws Exception {
        maven.deploy("lib", "1.0", plain("l.Lib"));
        maven.deploy("app", "1.0", bundle("app", "1.0.0"), dependency("lib", "1.0", ""));
        maven.convert("mvn:org.example/app/1.0");
        assertThat(maven.progress)
                .anyMatch(line -> line.startsWith("downloading app-1.0.jar, "))
                .anyMatch(line -> line.startsWith("downloading lib-1.0.jar, "))
                .filteredOn(line -> line.startsWith("wrapping"))
                .containsExactly("wrapping mvn:org.example/lib/1.0");
    }

    @Test
    void a_missing_dependency_is_named() throws Exception {
        maven.deploy("app", "1.0", bundle("app", "1.0.0"), dependency("gone", "1.0", ""));
        assertThatThrownBy(() -> maven.convert("mvn:org.example/app/1.0"))
                .hasMessageContainingAll("mvn:org.example/app/1.0", "org.example:gone")
                .extracting(e -> ((RepositoryException) e).kind())
                .isEqualTo(RepositoryException.Kind.NOT_FOUND);
    }

    @ParameterizedTest
    @ValueSource(strings = {"mvn:org.example/app/1.0/jar/linux", "org.example:app:jar:linux:1.0"})
    void a_classifier_selects_its_file(String source) throws Exception {
        maven.deploy("app", "1.0", bundle("app", "1.0.0"));
        maven.put("app/1.0/app-1.0-linux.jar", plain("app.Native"));
        assertThat(byId(maven.convert(source))).containsOnlyKeys("org.example.app.linux 1.0.0");
    }

    @ParameterizedTest
    @ValueSource(strings = {".jar", ".pom"})
    void a_checksum_that_does_not_match_is_refused(String type) throws Exception {
        maven.deploy("app", "1.0", bundle("app", "1.0.0"));
        Files.writeString(maven.remote.resolve("org/example/app/1.0/app-1.0" + type + ".sha1"), "0".repeat(40));
        assertThatThrownBy(() -> maven.convert("mvn:org.example/app/1.0"))
                .hasMessageContaining("Checksum validation failed");
        assertThat(maven.local.resolve("org/example/app/1.0/app-1.0" + type)).doesNotExist();
    }

    @Test
    void a_missing_checksum_is_a_warning_and_a_damaged_local_copy_is_refused() throws Exception {
        Files.delete(Path.of(maven.deploy("bare", "1.0", bundle("bare", "1.0.0")) + ".sha1"));
        assertThat(maven.convert("mvn:org.example/bare/1.0").warnings())
                .singleElement()
                .asString()
                .contains("bare-1.0.jar has no checksum");

        maven.deploy("app", "1.0", bundle("app", "1.0.0"));
        Files.write(
                maven.convert("mvn:org.example/app/1.0").bundles().getFirst().file(), bundle("other", "1.0.0"));
        assertThatThrownBy(() -> maven.convert("mvn:org.example/app/1.0"))
                .hasMessageContaining("does not match its checksum");
    }

    @Test
    void each_deployed_snapshot_is_a_version_of_its_own() throws Exception {
        maven.deploySnapshot("20260101.120000", 9);
        assertThat(byId(maven.convert("mvn:org.example/app/1.0-SNAPSHOT")))
                .containsOnlyKeys("app 1.0.0.SNAPSHOT-20260101-120000-00009");
        maven.deploySnapshot("20260101.120005", 10);
        String version = "1.0.0.SNAPSHOT-20260101-120005-00010";
        assertThat(headers(maven.convert("mvn:org.example/app/1.0-SNAPSHOT"), "app " + version)
                        .get("Provide-Capability"))
                .containsPattern("version:Version=\"?" + version);
    }

    @Test
    void each_installed_snapshot_is_a_version_of_its_own() throws Exception {
        Path folder = Files.createDirectories(maven.local.resolve("org/example/app/1.0-SNAPSHOT"));
        Files.writeString(folder.resolve("app-1.0-SNAPSHOT.pom"), pom("app", "1.0-SNAPSHOT"));
        for (String second : new String[] {"01", "02"}) {
            Path jar = Files.write(folder.resolve("app-1.0-SNAPSHOT.jar"), bundle("app", "1.0.0"));
            Files.setLastModifiedTime(jar, FileTime.from(Instant.parse("2026-01-01T12:00:" + second + "Z")));
            assertThat(byId(maven.convert("mvn:org.example/app/1.0-SNAPSHOT")).keySet())
                    .singleElement()
                    .asString()
                    .startsWith("app 1.0.0.SNAPSHOT-20260101-1200" + second);
        }
    }

    @Test
    void a_plain_jar_requires_its_dependencies_and_has_the_same_bytes_whoever_uses_it() throws Exception {
        maven.deploy("app", "1.0", bundle("app", "1.0.0"), dependency("tool", "2.1-beta", ""));
        maven.deploy("tool", "2.1-beta", plain("tool.Tool", "util.Util", "absent.A"), dependency("util", "3.4.5", ""));
        maven.deploy("util", "3.4.5", plain("util.Util"));

        Result result = maven.convert("mvn:org.example/app/1.0");
        String tool = "org.example.tool 2.1.0.beta";
        assertThat(headers(result, tool).get("Import-Package").replace("\"", ""))
                .isEqualTo("absent;resolution:=optional,util;version=3.4");
        assertThat(headers(result, tool).get("Export-Package")).startsWith("tool;version=\"2.1.0\"");
        Path wrapped = byId(result).get(tool).file();
        try (var zip = new ZipFile(wrapped.toFile())) {
            assertThat(zip.stream()
                            .map(entry ->
                                    entry.getName() + " " + entry.getTimeLocal().getYear()))
                    .containsExactly("META-INF/MANIFEST.MF 2020", "tool/Tool.class 2020");
        }
        assertThat(byId(maven.convert("mvn:org.example/tool/2.1-beta"))
                        .get(tool)
                        .file())
                .hasSameBinaryContentAs(wrapped);
    }

    @Test
    void plain_files_are_named_after_themselves_and_require_each_other() throws Exception {
        Path app = Files.write(maven.directory.resolve("my app-1.2.jar"), plain("app.App", "util.Util"));
        Path util = Files.write(maven.directory.resolve("util.jar"), plain("util.Util"));
        Result result = maven.convert(app.toString(), util.toString());
        assertThat(byId(result)).containsOnlyKeys("my_app 1.2.0", "util 0.0.0");
        assertThat(headers(result, "my_app 1.2.0").get("Import-Package")).doesNotContain("optional");
    }

    @Test
    void a_damaged_jar_is_refused_by_name() throws Exception {
        maven.deploy("app", "1.0", new byte[] {'P', 'K', 0});
        assertThatThrownBy(() -> maven.convert("mvn:org.example/app/1.0"))
                .hasMessageContaining("mvn:org.example/app/1.0 cannot be converted");
    }

    @Test
    void a_second_framework_is_left_out() throws Exception {
        maven.deploy("app", "1.0", bundle("app", "1.0.0"), dependency("core", "8", ""));
        maven.deploy("core", "8", bundle("osgi.core", "8.0.0", "Export-Package", "org.osgi.framework"));
        Result result = maven.convert("mvn:org.example/app/1.0");
        assertThat(byId(result)).containsOnlyKeys("app 1.0.0");
        assertThat(result.warnings()).singleElement().asString().contains("mvn:org.example/core/8 is left out");
    }

    @Test
    void a_mediator_that_cannot_be_downloaded_is_named() throws Exception {
        String requirement = "osgi.extender;filter:=\"(osgi.extender=osgi.serviceloader.processor)\"";
        maven.deploy("api", "1.0", bundle("api", "1.0.0", "Require-Capability", requirement));
        assertThatThrownBy(() -> maven.convert("mvn:org.example/api/1.0"))
                .hasMessageContaining("mvn:org.apache.aries.spifly/org.apache.aries.spifly.dynamic.bundle/");
    }
}
