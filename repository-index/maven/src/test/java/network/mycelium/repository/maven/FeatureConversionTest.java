package network.mycelium.repository.maven;

import static network.mycelium.repository.maven.MavenFixture.bundle;
import static network.mycelium.repository.maven.MavenFixture.byId;
import static network.mycelium.repository.maven.MavenFixture.headers;
import static network.mycelium.repository.maven.MavenFixture.plain;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import network.mycelium.repository.SourceConverter.Result;
import network.mycelium.repository.maven.bundle.Jars;
import network.mycelium.repository.maven.feature.Platform;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FeatureConversionTest {
    private static final String F = "karaf.feature.f 1.0.0";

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

    /// A file whose second line is the content of the feature `f`.
    private String feature(String content) throws IOException {
        return file("<feature name=\"f\" version=\"1\">\n" + content + "</feature>");
    }

    private static List<String> required(Result result, String id) throws IOException {
        return Pattern.compile("\\((?:osgi.identity|karaf.feature)=([^)]*)")
                .matcher(headers(result, id).get("Require-Capability"))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static String generated(Result result) throws IOException {
        return byId(result).keySet().stream()
                .filter(id -> id.startsWith("karaf.config."))
                .findFirst()
                .orElseThrow();
    }

    private static String entry(Result result, String id, String path) throws IOException {
        try (var jar = FileSystems.newFileSystem(byId(result).get(id).file())) {
            return Files.readString(jar.getPath(path));
        }
    }

    @Test
    void a_feature_is_a_component_that_requires_its_bundles_and_nested_features() throws Exception {
        maven.put("base/1/base-1-features.xml", xml("""
                <repository>mvn:org.example/base/1/xml/features</repository>
                <feature name="base" version="1.5"><feature>shop</feature><bundle>mvn:org.example/b/1</bundle></feature>
                <feature name="base" version="2.0"><bundle>mvn:org.example/gone/1</bundle></feature>
                """));
        String source = file("""
                <repository> mvn:org.example/base/1/xml/features </repository>
                <repository>mvn:org.example/never-needed/1/xml/features</repository>
                <feature name="shop" version="3.1" start-level="50">
                  <feature prerequisite="true">wrap</feature>
                  <feature version="[1,2)">base</feature>
                  <bundle start="false">mvn:org.example/a/1</bundle>
                  <bundle dependency="true" start-level="20">mvn:org.example/c/1</bundle>
                  <conditional><condition>base</condition><bundle>mvn:org.example/d/1</bundle></conditional>
                </feature>
                """);
        Result result = maven.convert(source);
        String shop = "karaf.feature.shop 3.1.0";
        String conditional = "karaf.conditional.shop.1 3.1.0";
        assertThat(byId(result))
                .containsOnlyKeys(
                        shop, conditional, "karaf.feature.base 1.5.0", "a 1.0.0", "b 1.0.0", "c 1.0.0", "d 1.0.0");
        assertThat(result.requested()).containsExactly(byId(result).get(shop));
        assertThat(required(result, shop)).containsExactly("base", "a");
        assertThat(required(result, conditional)).containsExactly("shop", "base", "d");
        assertThat(headers(result, shop).get("Provide-Capability"))
                .contains(
                        "mycelium.component=\"shop\"",
                        "start-level:Long=50;start=false",
                        "start-level:Long=20;dependency=true");
        assertThat(result.warnings()).isEmpty();
        assertThat(byId(maven.convert(source)).get(shop).file())
                .hasSameBinaryContentAs(byId(result).get(shop).file());
    }

    @Test
    void a_feature_gets_a_new_version_with_each_build_of_a_snapshot_in_it() throws Exception {
        String source = file("""
                <feature name="f" version="1"><feature>g</feature></feature>
                <feature name="g" version="1"><bundle>mvn:org.example/app/1.0-SNAPSHOT</bundle></feature>""");
        for (int build = 1; build <= 2; build++) {
            maven.deploySnapshot("20260101.12000" + build, build);
            String stamp = "1.0.0.SNAPSHOT-20260101-12000%d-0000%<d".formatted(build);
            assertThat(byId(maven.convert(source)).keySet())
                    .satisfiesExactly(
                            app -> assertThat(app).isEqualTo("app " + stamp),
                            outer -> assertThat(outer).startsWith("karaf.feature.f " + stamp),
                            inner -> assertThat(inner).startsWith("karaf.feature.g " + stamp));
        }
    }

    @Test
    void only_the_chosen_features_are_converted() throws Exception {
        maven.put("all/1/all-1-features.xml", xml("""
                <feature name="one" version="1"><bundle>mvn:org.example/a/1</bundle></feature>
                <feature name="two" version="1"><feature>shell</feature></feature>
                <feature name="scoped" version="1"><scoping/></feature>
                """));
        String source = "mvn:org.example/all/1/xml/features";
        assertThat(byId(maven.convert(Set.of("one"), source))).containsOnlyKeys("a 1.0.0", "karaf.feature.one 1.0.0");
        assertThatThrownBy(() -> maven.convert(source))
                .hasMessageContainingAll("line 2", "two/1.0.0 requires the feature shell", "--feature");
        assertThatThrownBy(() -> maven.convert(Set.of("three"), source)).hasMessageContaining("the feature three");
    }

    @Test
    void the_base_stands_in_for_boot_features_and_other_features_come_from_karafs_files() throws Exception {
        maven.put("standard/1/standard-1-features.xml", """
                <features name="standard-1">
                  <feature name="shell"><bundle>mvn:org.example/gone/1</bundle></feature>
                  <feature name="http"><feature>shell</feature><bundle>mvn:org.example/a/1</bundle></feature>
                </features>""");
        maven.platform = new Platform(
                Set.of("shell", "log"),
                Set.of(),
                Set.of("b"),
                List.of(),
                List.of("mvn:org.example/standard/1/xml/features"),
                _ -> false);
        Result result = maven.convert(Set.of("f"), file("""
                <feature name="log" version="7"/>
                <feature name="f" version="1">
                  <feature>http</feature><feature>log</feature><feature>shell</feature>
                  <bundle>mvn:org.example/b/1</bundle>
                  <conditional><condition>shell</condition><bundle>mvn:org.example/gone/1</bundle></conditional>
                </feature>"""));
        assertThat(byId(result)).containsOnlyKeys(F, "karaf.feature.http 0.0.0", "karaf.feature.log 7.0.0", "a 1.0.0");
        assertThat(required(result, F)).containsExactly("http", "log");
        assertThat(headers(result, F).get("Require-Capability")).contains("(mycelium.karaf.feature=shell)");
        assertThat(result.warnings()).singleElement().asString().contains("conditionals", "shell");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "<requirement>manager</requirement>|Require|manager;effective:=karaf",
                "<requirement>x;x=y</requirement>|Require|x;filter:=\"(x=y)\";effective:=karaf",
                "<capability>x;x=y;effective:=active</capability>|Provide|x;x=y;effective:=karaf",
                "<capability>x;v:Version=1, x;v:Version=2</capability>|Provide|x;v:Version=2;effective:=karaf",
                "<feature dependency=\"true\">absent</feature>|Require|;resolution:=optional;effective:=karaf.dependency",
                "<library export=\"true\">mvn:org.example/a/1</library>|Provide|dependency=true"
            })
    void an_element_becomes_a_clause_of_the_manifest(String element, String header, String clause) throws Exception {
        Result result = maven.convert(feature(element));
        assertThat(headers(result, F).get(header + "-Capability")).contains(clause);
        assertThat(result.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "<config name=\"p\">url : a b</config>|p|url String a+b",
                "<config name=\"p-x\">dir = ${karaf.data}</config>|p~x|dir String %24%7Bkaraf.data%7D",
                "<config name=\"p-q~x\">n = I\"4\"</config>|p-q~x|n Integer 4",
                "<config name=\"p\">n = [ \"a\", \"b\" ]</config>|p|n String[] a b",
                "<config name=\"p\">{\"n\": [1, 2]}</config>|p|n Long[] 1 2",
                "<config name=\"p\">{\"n:Integer\": 1}</config>|p|n Integer 1",
                "<config name=\"p\">n = $[env:N;default=1]</config>|p|n String %24%7Benv%3AN%3A-1%7D",
                "<config name=\"p\" external=\"true\">file:near.cfg</config>|p|near String yes"
            })
    void a_configuration_keeps_its_types_and_placeholders(String element, String pid, String line) throws Exception {
        Files.writeString(maven.directory.resolve("near.cfg"), "near = yes\r\n");
        Result result = maven.convert(feature(element));
        assertThat(headers(result, generated(result))).containsEntry("Karaf-Config", pid);
        assertThat(entry(result, generated(result), "OSGI-INF/config.txt")).isEqualTo(line + "\n");
    }

    @ParameterizedTest
    @CsvSource({
        "/etc/a.cfg,karaf.etc/a.cfg",
        "etc/sub/../a.cfg,karaf.etc/a.cfg",
        "${karaf.etc}/a.xml,karaf.etc/a.xml",
        "${karaf.home}/data/a,karaf.data/a"
    })
    void a_file_goes_into_one_of_karafs_directories(String finalName, String name) throws Exception {
        maven.put("files/1/files-1.cfg", "content");
        Result result = maven.convert(
                feature("<configfile finalname=\"%s\">mvn:org.example/files/1/cfg</configfile>".formatted(finalName)));
        assertThat(headers(result, generated(result))).containsEntry("Karaf-Config-File", name);
        assertThat(entry(result, generated(result), "OSGI-INF/configfile")).isEqualTo("content");
    }

    @Test
    void wrap_applies_its_instructions_and_files_are_relative_to_the_features_file() throws Exception {
        maven.deploy("tool", "2", plain("tool.Tool", "other.Other"));
        Files.write(maven.directory.resolve("near-4.jar"), plain("near.Near"));
        Result result = maven.convert(feature("""
                <bundle>wrap:mvn:org.example/tool/2</bundle>
                <bundle>wrap:mvn:org.example/tool/2$Bundle-SymbolicName=my.tool&amp;Bundle-Version=2.5&amp;Import-Package=*</bundle>
                <bundle>wrap:mvn:org.example/a/1</bundle>
                <bundle>file:near-4.jar</bundle>
                """));
        assertThat(required(result, F)).containsExactly("wrap.org.example.tool", "my.tool", "a", "wrap.near");
        assertThat(headers(result, "my.tool 2.5.0")).containsEntry("Import-Package", "other");
        assertThat(headers(result, "wrap.org.example.tool 2.0.0"))
                .containsEntry("Import-Package", "other;resolution:=optional");
    }

    @Test
    void a_blueprint_file_and_a_war_become_bundles() throws Exception {
        maven.put("routes/2.1/routes-2.1.xml", """
                <blueprint xmlns="http://www.osgi.org/xmlns/blueprint/v1.0.0">
                  <manifest xmlns="http://karaf.apache.org/xmlns/deployer/blueprint/v1.0.0">Bundle-Name = Routes</manifest>
                  <bean class="shop.Cart"><argument type="java.lang.String"/></bean>
                  <reference interface="javax.sql.DataSource"/>
                </blueprint>""");
        try (var classes = FileSystems.newFileSystem(
                Files.write(maven.directory.resolve("p.jar"), plain("web.Page", "shop.Cart")))) {
            byte[] page = Files.readAllBytes(classes.getPath("web/Page.class"));
            Jars.write(
                    Map.of(),
                    Map.of("WEB-INF/classes/web/Page.class", page, "WEB-INF/lib/l.jar", plain("lib.Lib")),
                    maven.directory.resolve("site-3.war"));
        }
        Result result = maven.convert(feature("""
                <bundle>blueprint:mvn:org.example/routes/2.1/xml</bundle>
                <bundle>webbundle:file:site-3.war?Web-ContextPath=shop</bundle>"""));
        assertThat(headers(result, "routes 2.1.0"))
                .containsEntry("Import-Package", "javax.sql,shop")
                .containsEntry("Bundle-Name", "Routes");
        assertThat(entry(result, "routes 2.1.0", "OSGI-INF/blueprint/routes.xml"))
                .contains("shop.Cart")
                .doesNotContain("manifest");
        Map<String, String> site = headers(result, "site 3.0.0");
        assertThat(site)
                .containsEntry("Web-ContextPath", "/shop")
                .containsEntry("Bundle-ClassPath", "WEB-INF/classes,WEB-INF/lib/l.jar")
                .doesNotContainKey("Export-Package");
        assertThat(site.get("Import-Package")).contains("shop;resolution:=optional", "javax.servlet.http");
        assertThat(result.warnings()).isEmpty();

        Result alone = maven.convert(maven.directory.resolve("site-3.war").toString());
        assertThat(headers(alone, "site 3.0.0"))
                .containsEntry("Web-ContextPath", "/site")
                .containsEntry("Bundle-ClassPath", site.get("Bundle-ClassPath"));
    }

    @Test
    void other_sources_do_not_change_the_lowest_version_of_a_nested_feature() throws Exception {
        maven.put("inner/1/inner-1-features.xml", xml("<feature name=\"g\" version=\"1.5\"/>"));
        String other = Files.writeString(
                        maven.directory.resolve("other.xml"),
                        xml("<feature name=\"g\" version=\"2\"/><feature name=\"h\" version=\"2\"/>"))
                .toString();
        String source = file("""
                <repository>mvn:org.example/inner/1/xml/features</repository>
                <feature name="f" version="1"><feature>g</feature><feature>h</feature></feature>""");
        assertThat(headers(maven.convert(Set.of("f"), other, source), F).get("Require-Capability"))
                .contains("(karaf.feature=g)(version>=1.5.0))\";lowest:=true", "(&(karaf.feature=h))");
    }

    @Test
    void a_feature_does_not_take_the_name_of_another_component() throws Exception {
        Result result = maven.convert(Set.of("ssh"), file("<feature name=\"ssh\" version=\"4\"/>"));
        assertThat(headers(result, "karaf.feature.ssh 4.0.0").get("Provide-Capability"))
                .contains("karaf.feature=\"ssh\"", "mycelium.component=\"karaf-ssh\"");
        assertThat(result.warnings()).containsExactly("The feature ssh is the component karaf-ssh.");
    }

    @Test
    void a_file_in_json_gives_the_same_bundle() throws Exception {
        Result xml = maven.convert(Set.of("f"), file("""
                <feature name="f" version="1"><feature prerequisite="true">g</feature>
                  <bundle start-level="30" dependency="true">mvn:org.example/a/1</bundle>
                  <config name="p">a = b</config></feature><feature name="g"/>"""));
        Path json = Files.writeString(maven.directory.resolve("features.json"), """
                {"name": "all", "feature": [{"name": "g"}, {"name": "f", "version": "1", "details": null,
                  "feature": [{"name": "g", "prerequisite": true}],
                  "bundle": [{"location": "mvn:org.example/a/1", "startLevel": 30, "dependency": true}],
                  "config": [{"name": "p", "value": "a = b"}]}]}""");
        assertThat(byId(maven.convert(Set.of("f"), json.toString())).get(F).file())
                .hasSameBinaryContentAs(byId(xml).get(F).file());
        Files.writeString(json, "{\"feature\": [\n{\"name\" \"f\"}]}");
        assertThatThrownBy(() -> maven.convert(json.toString()))
                .hasMessageContaining("features.json is not valid at line 2");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,UTF-8,true", "UTF-8,UTF-16LE,true", "UTF-8,UTF-16BE,true", "ISO-8859-1,ISO-8859-1,false"})
    void a_file_is_read_as_editors_save_it(String declared, String actual, boolean mark) throws Exception {
        String text = "<?xml version=\"1.0\" encoding=\"%s\"?>\r\n".formatted(declared)
                + xml("<feature name=\"f\"><config name=\"p\">\r\n\tk = \u00e9\\\r\n\t x\r\n</config></feature>");
        Path file = maven.directory.resolve("features.xml");
        Files.writeString(file, (mark ? "\ufeff" : "") + text, Charset.forName(actual));
        Result result = maven.convert(file.toString());
        assertThat(entry(result, generated(result), "OSGI-INF/config.txt")).isEqualTo("k String %C3%A9x\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "<bundle>spring:file:x.xml</bundle>|scheme spring: is not supported",
                "<bundle>mvn:g/a/${version}</bundle>|placeholders are not supported",
                "<bundle>wrap:mvn:org.example/a/1$-include=x</bundle>|\"-include\" is not supported",
                "<bundle>wrap:mvn:org.example/a/1$Bundle-Name=%24{basedir}</bundle>|macros are not supported",
                "<bundle>webbundle:mvn:org.example/a/1</bundle>|Web-ContextPath is missing",
                "<bundle>missing.jar</bundle>|missing.jar cannot be read",
                "<bundle dependancy=\"true\">mvn:org.example/a/1</bundle>|no attribute dependancy",
                "<bundle start=\"no\">mvn:org.example/a/1</bundle>|expected true or false",
                "<bundle start-level=\"low\">mvn:org.example/a/1</bundle>|invalid start-level",
                "<bundle/>|text only",
                "<bundel>mvn:org.example/a/1</bundel>|unknown element <bundel>",
                "<config name=\"a(b\"/>|invalid <config> name",
                "<config name=\"p\">{ 1</config>|malformed JSON",
                "<config name=\"p\">a = $[secret:a]</config>|value of a is not supported",
                "<configfile finalname=\"etc/../../state/key\">mvn:org.example/a/1</configfile>|invalid finalname",
                "<configfile finalname=\"${karaf.etc}/../a\">mvn:org.example/a/1</configfile>|invalid finalname",
                "<configfile finalname=\"${user.home}/a\">mvn:org.example/a/1</configfile>|invalid finalname",
                "<configfile finalname=\"deploy/a.jar\">mvn:org.example/a/1</configfile>|Make it a <bundle>",
                "<configfile finalname=\"etc/a.conf\">mvn:org.example/a/1</configfile>|node's own settings",
                "<configfile finalname=\"etc/authorized_keys\">mvn:org.example/a/1</configfile>|node's own settings",
                "<library>mvn:org.example/a/1</library>|Make it a <bundle>",
                "<scoping/>|<scoping> is not supported",
                "<requirement>x;filter:=\"(a\"</requirement>|invalid requirement",
                "<feature version=\"[1,2\">g</feature>|invalid version",
                "<feature>absent</feature>|requires the feature absent",
                "<conditional><bundle>mvn:org.example/a/1</bundle></conditional>|no <condition>",
                "<conditional><condition>scr</condition><bundle>missing.jar</bundle></conditional>|missing.jar",
                "<bundle>|features.xml is not valid"
            })
    void what_cannot_be_converted_is_refused_with_its_line(String element, String named) {
        assertThatThrownBy(() -> maven.convert(feature(element)))
                .hasMessageContainingAll("features.xml", "line 2", named);
    }

    @Test
    void a_cycle_of_prerequisites_and_a_resource_repository_are_refused() {
        assertThatThrownBy(() -> maven.convert(file("""
                        <feature name="f"><feature prerequisite="true">g</feature></feature>
                        <feature name="g"><feature>f</feature></feature>""")))
                .hasMessageContainingAll("line 1", "f/0.0.0 -> g/0.0.0 -> f/0.0.0");
        assertThatThrownBy(() ->
                        maven.convert(file("<resource-repository>i.xml</resource-repository><feature name=\"f\"/>")))
                .hasMessageContaining("give i.xml as another SOURCE");
    }

    @Test
    void a_document_type_is_refused() throws Exception {
        Path file = Files.writeString(
                maven.directory.resolve("features.xml"), "<!DOCTYPE f [<!ENTITY x \"y\">]><features>&x;</features>");
        assertThatThrownBy(() -> maven.convert(file.toString())).hasMessageContaining("DOCTYPE");
    }
}
