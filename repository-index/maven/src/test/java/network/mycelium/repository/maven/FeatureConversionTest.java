package network.mycelium.repository.maven;

import static network.mycelium.repository.maven.MavenFixture.bundle;
import static network.mycelium.repository.maven.MavenFixture.byId;
import static network.mycelium.repository.maven.MavenFixture.headers;
import static network.mycelium.repository.maven.MavenFixture.plain;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import network.mycelium.repository.SourceConverter.Result;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FeatureConversionTest {
    private MavenFixture maven;

    @BeforeEach
    void repository(@TempDir Path temp) throws IOException {
        maven = new MavenFixture(temp);
        for (String name : List.of("a", "b", "c", "d")) {
            maven.deploy(name, "1", bundle(name, "1.0.0"));
        }
    }

    private static String xml(String content) {
        return "<features xmlns=\"http://karaf.apache.org/xmlns/features/v1.6.0\">" + content + "</features>";
    }

    private String file(String content) throws IOException {
        return Files.writeString(maven.directory.resolve("features.xml"), xml(content))
                .toString();
    }

    private static List<String> required(Result result, String id) throws IOException {
        return Pattern.compile("\\(osgi.identity=([^)]*)")
                .matcher(headers(result, id).get("Require-Capability"))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @Test
    void a_feature_is_a_component_with_the_bundles_of_its_nested_features() throws Exception {
        maven.put("base/1/base-1-features.xml", xml("""
                <repository>mvn:org.example/base/1/xml/features</repository>
                <feature name="base" version="1.5"><feature>shop</feature><bundle>mvn:org.example/b/1</bundle></feature>
                <feature name="base" version="2.0"><bundle>mvn:org.example/gone/1</bundle></feature>
                """));
        String source = file("""
                <repository> mvn:org.example/base/1/xml/features </repository>
                <repository>mvn:org.example/never-needed/1/xml/features</repository>
                <feature name="shop" version="3.1">
                  <feature prerequisite="true">wrap</feature>
                  <feature version="[1,2)">base</feature>
                  <bundle>mvn:org.example/a/1</bundle>
                  <bundle dependency="true">mvn:org.example/c/1</bundle>
                  <conditional><condition>base</condition><bundle>mvn:org.example/d/1</bundle></conditional>
                </feature>
                """);
        Result result = maven.convert(source);
        String shop = "feature.shop 3.1.0";
        assertThat(byId(result)).containsOnlyKeys(shop, "a 1.0.0", "b 1.0.0", "c 1.0.0", "d 1.0.0");
        assertThat(required(result, shop)).containsExactly("a", "b", "d");
        assertThat(headers(result, shop).get("Provide-Capability")).contains("mycelium.component=\"shop\"");
        assertThat(result.warnings()).isEmpty();
        assertThat(byId(maven.convert(source)).get(shop).file())
                .hasSameBinaryContentAs(byId(result).get(shop).file());
    }

    @Test
    void a_feature_gets_a_new_version_with_each_build_of_a_snapshot_in_it() throws Exception {
        String source = file("""
                <feature name="f" version="1"><bundle>mvn:org.example/app/1.0-SNAPSHOT</bundle></feature>""");
        for (int build = 1; build <= 2; build++) {
            maven.deploySnapshot("20260101.12000" + build, build);
            String stamp = "1.0.0.SNAPSHOT-20260101-12000%d-0000%<d".formatted(build);
            assertThat(byId(maven.convert(source)).keySet())
                    .satisfiesExactly(
                            app -> assertThat(app).isEqualTo("app " + stamp),
                            feature -> assertThat(feature).startsWith("feature.f " + stamp));
        }
    }

    @Test
    void only_the_chosen_features_are_converted() throws Exception {
        maven.put("all/1/all-1-features.xml", xml("""
                <feature name="one" version="1"><bundle>mvn:org.example/a/1</bundle></feature>
                <feature name="two" version="1"><feature>shell</feature></feature>
                """));
        String source = "mvn:org.example/all/1/xml/features";
        assertThat(byId(maven.convert(Set.of("one"), source))).containsOnlyKeys("a 1.0.0", "feature.one 1.0.0");
        assertThatThrownBy(() -> maven.convert(source))
                .hasMessageContainingAll("two/1.0.0 requires the feature shell", "--feature");
        assertThatThrownBy(() -> maven.convert(Set.of("three"), source)).hasMessageContaining("the feature three");
    }

    @Test
    void the_outer_configuration_overrides_the_nested_one() throws Exception {
        Result result = maven.convert(Set.of("outer"), file("""
                <feature name="inner" version="1"><config name="my.pid">
                  colour = red
                  size = 1
                </config></feature>
                <feature name="outer" version="1"><feature>inner</feature>
                  <config name="my.pid">size = 2</config>
                  <config name="my.factory-first">url = a:b</config>
                </feature>
                """));
        try (var jar = FileSystems.newFileSystem(result.bundles().getFirst().file())) {
            assertThat(Files.readAllLines(jar.getPath("OSGI-INF/feature.properties")))
                    .containsExactly(
                            "my.factory~first/=",
                            "my.factory~first/url=a\\:b",
                            "my.pid/=",
                            "my.pid/colour=red",
                            "my.pid/size=2");
        }
    }

    @Test
    void wrap_applies_its_instructions_and_files_are_relative_to_the_features_file() throws Exception {
        maven.deploy("tool", "2", plain("tool.Tool", "other.Other"));
        Files.write(maven.directory.resolve("near-4.jar"), plain("near.Near"));
        Result result = maven.convert(file("""
                <feature name="f" version="1">
                  <bundle>wrap:mvn:org.example/tool/2</bundle>
                  <bundle>wrap:mvn:org.example/tool/2$Bundle-SymbolicName=my.tool&amp;Bundle-Version=2.5&amp;Import-Package=*</bundle>
                  <bundle>wrap:mvn:org.example/a/1</bundle>
                  <bundle>file:near-4.jar</bundle>
                </feature>
                """));
        assertThat(required(result, "feature.f 1.0.0"))
                .containsExactly("a", "my.tool", "wrap.near", "wrap.org.example.tool");
        assertThat(headers(result, "my.tool 2.5.0")).containsEntry("Import-Package", "other");
        assertThat(headers(result, "wrap.org.example.tool 2.0.0"))
                .containsEntry("Import-Package", "other;resolution:=optional");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "<configfile finalname=\"/etc/x.xml\">mvn:g/a/1/xml</configfile>|<configfile> /etc/x.xml",
                "<library>mvn:g/a/1</library>|<library> mvn:g/a/1",
                "<requirement>x</requirement>|<requirement> x",
                "<bundle start=\"false\">mvn:org.example/a/1</bundle>|start=\"false\" of mvn:org.example/a/1",
                "<bundle start-level=\"30\">mvn:org.example/a/1</bundle>|start-level",
                "<config name=\"p\">dir = ${karaf.data}</config>|of dir in <config> p",
                "<conditional><condition>shell</condition></conditional>|<conditional> for shell"
            })
    void what_is_ignored_is_named_in_a_warning(String element, String named) throws Exception {
        assertThat(maven.convert(file("<feature name=\"f\">" + element + "</feature>"))
                        .warnings())
                .singleElement()
                .asString()
                .contains("Feature f/0.0.0", named);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "<bundle>blueprint:file:x.xml</bundle>|scheme blueprint: is not supported",
                "<bundle>mvn:g/a/${version}</bundle>|placeholders are not supported",
                "<bundle>wrap:mvn:org.example/a/1$-include=x</bundle>|\"-include\" is not supported",
                "<bundle>wrap:mvn:org.example/a/1$Bundle-Name=%24{basedir}</bundle>|macros are not supported",
                "<bundle>missing.jar</bundle>|missing.jar cannot be read",
                "<config name=\"a(b\"/>|invalid <config> name",
                "<bundle>|features.xml is not valid"
            })
    void what_cannot_be_converted_is_refused_by_name(String element, String named) {
        assertThatThrownBy(() -> maven.convert(file("<feature name=\"f\">" + element + "</feature>")))
                .hasMessageContaining(named);
    }

    @Test
    void a_document_type_is_refused() throws Exception {
        Path file = Files.writeString(
                maven.directory.resolve("features.xml"), "<!DOCTYPE f [<!ENTITY x \"y\">]><features>&x;</features>");
        assertThatThrownBy(() -> maven.convert(file.toString())).hasMessageContaining("DOCTYPE");
    }
}
