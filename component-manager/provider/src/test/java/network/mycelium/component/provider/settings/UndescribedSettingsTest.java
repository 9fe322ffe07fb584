package network.mycelium.component.provider.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import network.mycelium.component.DirectedComponents.Terms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;
import org.osgi.service.cm.ManagedService;

/// Directed settings of bundles that have no metatype, and the targets of references.
class UndescribedSettingsTest {
    private static final String PLAIN = """
            <scr:component xmlns:scr="http://www.osgi.org/xmlns/scr/v1.3.0" name="plain">
            <property name="size" type="Long" value="1"/><implementation class="a.Plain"/>
            <reference name="source" interface="java.lang.Readable"/></scr:component>""";
    private static final Map<String, String> DS = Map.of("Service-Component", "OSGI-INF/*.xml");

    @TempDir
    Path home;

    private static ByteArrayInputStream jar(Map<String, String> headers, Map<String, String> files) throws IOException {
        var manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Bundle-ManifestVersion", "2");
        manifest.getMainAttributes().putValue("Bundle-SymbolicName", "a");
        headers.forEach(manifest.getMainAttributes()::putValue);
        var bytes = new ByteArrayOutputStream();
        try (var out = new JarOutputStream(bytes, manifest)) {
            for (var file : files.entrySet()) {
                out.putNextEntry(new JarEntry(file.getKey()));
                out.write(file.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return new ByteArrayInputStream(bytes.toByteArray());
    }

    private static DescribedSettings described(Map<String, String> headers, Map<String, String> files)
            throws IOException {
        var described = new DescribedSettings();
        described.add(jar(headers, files), "a");
        return described;
    }

    private HeldTerms hold(ConfiguredFramework framework, Map<String, String> settings) throws IOException {
        var terms = new HeldTerms(
                framework.context,
                framework.configurations,
                home.resolve("directed"),
                ConfiguredFramework::isOfComponent,
                name -> true,
                () -> false);
        terms.hold(List.of(new Terms("a", settings, false)));
        return terms;
    }

    @Test
    void a_ds_component_without_metatype_takes_any_key_but_those_of_osgi_and_secrets() throws Exception {
        var described = described(DS, Map.of("OSGI-INF/plain.xml", PLAIN));
        assertThat(described.qualified(Map.of("colour", "red", "plain~x/size", "2")))
                .isEqualTo(Map.of("plain/colour", "red", "plain~x/size", "2"));
        Map.of("service.pid", "OSGi's own", "size", "whole number", "password", "secret", "other/key", "no settings")
                .forEach((key, why) -> assertThatThrownBy(() -> described.qualified(Map.of(key, "x")))
                        .hasMessageContaining(why));
    }

    @Test
    void beside_a_metatype_targets_are_taken_and_typing_errors_are_refused() throws Exception {
        var described = described(
                DS,
                Map.of(
                        "OSGI-INF/plain.xml",
                        PLAIN.replace("name=\"plain\"", "name=\"plain\" configuration-pid=\"$ test.pid\""),
                        "OSGI-INF/metatype/x.xml",
                        ConfiguredFramework.METATYPE));
        assertThat(described.qualified(
                        Map.of("test.pid/source.target", "(a=b)", "test.pid/source.cardinality.minimum", "2")))
                .hasSize(2);
        Map.of(
                        "test.pid/source.target", "invalid filter",
                        "test.pid/sauce.target", "there is no setting",
                        "prot", "it has no setting")
                .forEach((key, why) -> assertThatThrownBy(() -> described.qualified(Map.of(key, "a=b")))
                        .hasMessageContaining(why));
    }

    @Test
    void they_reach_configuration_admin_with_the_types_of_the_description() throws Exception {
        try (var framework = new ConfiguredFramework(home);
                var terms = hold(framework, Map.of("plain/colour", "red", "plain/size", "2"))) {
            framework
                    .context
                    .installBundle("component:a", jar(DS, Map.of("OSGI-INF/plain.xml", PLAIN)))
                    .start();
            assertThat(framework.configured("plain")).contains(Map.of("colour", "red", "size", 2L));
            assertThat(terms.problems()).isEmpty();
        }
    }

    @Test
    void a_managed_service_gets_its_settings_unless_it_is_of_the_core() throws Exception {
        Map<String, String> imports = Map.of("Import-Package", "org.osgi.service.cm");
        Map<String, String> settings = Map.of("managed/colour", "red", "core/colour", "red");
        assertThat(described(imports, Map.of()).qualified(settings)).isEqualTo(settings);
        try (var framework = new ConfiguredFramework(home);
                var terms = hold(framework, settings)) {
            assertThat(framework.listen("core")).doesNotContain(Map.of("colour", "red"));
            Bundle bundle = framework.context.installBundle("component:a", jar(imports, Map.of()));
            bundle.start();
            assertThat(framework.configured("managed"))
                    .as("for Blueprint, which reads it before it registers the service")
                    .contains(Map.of("colour", "red"));
            bundle.getBundleContext()
                    .registerService(
                            ManagedService.class, properties -> {}, new Hashtable<>(Map.of("service.pid", "managed")));
            assertThat(framework.configured("managed")).contains(Map.of("colour", "red"));
            assertThat(framework.configured("core")).isEmpty();
            assertThat(terms.problems().get("a")).singleElement().asString().contains("settings core");
        }
    }
}
