package network.mycelium.component.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.mycelium.component.Change.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Features that list different versions of a library or a nested feature, or use each other's bundles.
class SharedFeaturesTest extends FeatureWorkbench {
    private static String nestedFrom(String name, String lowest) {
        return "karaf.feature;filter:=\"(&(karaf.feature=%s)(version>=%s))\";lowest:=true".formatted(name, lowest);
    }

    @ParameterizedTest
    @EnumSource(names = {"LOAD", "UPDATE"})
    void new_bundles_get_the_newer_library_that_their_feature_lists_and_others_keep_theirs(Kind kind) throws Exception {
        bench.publish(
                        feature("f", "1.0.0", "lib 1.0.0"),
                        feature("g", "1.0.0", "lib 1.0.0", "user 1.0.0"),
                        exporter("lib", "1.0.0", "lib").activator(Activators.Registers.class),
                        plain("user").header("Import-Package", "lib"))
                .load("g");
        if (kind == Kind.UPDATE) {
            bench.load("f");
        }
        bench.publish(
                feature("f", "1.1.0", "lib 1.1.0", "app 1.0.0"),
                exporter("lib", "1.1.0", "lib"),
                plain("app").header("Import-Package", "lib"));
        assertThat(bench.draft(kind, "f").plan().restart()).isEmpty();
        bench.change(kind, "f");
        assertThat(source("app", "lib")).contains("lib 1.1.0");
        assertThat(source("user", "lib")).contains("lib 1.0.0");
    }

    @Test
    void new_bundles_share_the_older_interface_of_a_running_service_with_a_warning() throws Exception {
        bench.publish(
                        feature("g", "1.0.0", "api 1.0.0", "server 1.0.0"),
                        feature("f", "1.0.0", "api 1.1.0", "app 1.0.0"),
                        exporter("api", "1.0.0", "api"),
                        exporter("api", "1.1.0", "api"),
                        plain("server")
                                .header("Import-Package", "api")
                                .add(PROVIDE, "osgi.service;objectClass:List<String>=api.Server;effective:=karaf"),
                        plain("app").header("Import-Package", "api"))
                .load("g");
        assertThat(bench.draft(Kind.LOAD, "f").plan().warnings())
                .containsExactly("api 1.1.0 is listed, but new bundles use api 1.0.0, which they share with the"
                        + " running ones");
        bench.load("f");
        assertThat(source("app", "api")).isEqualTo(source("server", "api"));
    }

    /// The feature `common` has a service and a further feature; `a` was imported with its version 1, `b` with 2.
    private void publishTwoReleases(String importOfA) throws Exception {
        for (String version : List.of("1.0.0", "2.0.0", "3.0.0")) {
            bench.publish(
                    feature("common", version, "server " + version).add(REQUIRE, nestedFrom("inner", version)),
                    feature("inner", version, "part " + version),
                    TestBundle.named("part", version),
                    exporter("server", version, "api")
                            .add(PROVIDE, "osgi.service;objectClass:List<String>=api.Server;effective:=karaf"));
        }
        bench.publish(
                feature("a", "1.0.0", "first 1.0.0").add(REQUIRE, nestedFrom("common", "1.0.0")),
                feature("b", "1.0.0", "second 1.0.0").add(REQUIRE, nestedFrom("common", "1.0.0")),
                feature("b", "2.0.0", "second 1.0.0").add(REQUIRE, nestedFrom("common", "2.0.0")),
                plain("first").header("Import-Package", importOfA),
                plain("second").header("Import-Package", "api"));
        bench.load("a");
        assertThat(running()).containsExactly("first 1.0.0", "part 1.0.0", "server 1.0.0");
    }

    @Test
    void a_newer_nested_feature_replaces_the_installed_one_for_all_its_users() throws Exception {
        publishTwoReleases("api");
        assertThat(bench.draft(Kind.LOAD, "b").plan().warnings()).isEmpty();
        bench.load("b");
        assertThat(running()).containsExactly("first 1.0.0", "part 2.0.0", "second 1.0.0", "server 2.0.0");
        bench.change(Kind.UNLOAD, "a").load("a");
        assertThat(running()).containsExactly("first 1.0.0", "part 2.0.0", "second 1.0.0", "server 2.0.0");
    }

    @Test
    void a_rollback_restores_a_shared_nested_feature_for_all_its_users() throws Exception {
        publishTwoReleases("api");
        bench.load("b@1.0.0");
        List<String> before = running();
        bench.change(Kind.UPDATE, "b");
        assertThat(running()).containsExactly("first 1.0.0", "part 2.0.0", "second 1.0.0", "server 2.0.0");
        bench.change(Kind.ROLLBACK, "b");
        assertThat(running()).isEqualTo(before);
    }

    @Test
    void a_nested_feature_that_a_bundle_cannot_leave_stays_whole_with_a_warning() throws Exception {
        publishTwoReleases("api;version=\"[1,2)\"");
        assertThat(bench.draft(Kind.LOAD, "b").plan().warnings())
                .contains("karaf.feature.common 2.0.0 runs beside version 1.0.0, which is still used by a@1.0.0");
        bench.load("b");
        assertThat(running()).contains("part 1.0.0", "server 1.0.0", "part 2.0.0", "server 2.0.0");
    }

    @Test
    void features_that_are_loaded_together_share_the_higher_version_of_a_nested_one() throws Exception {
        publishTwoReleases("api");
        bench.change(Kind.UNLOAD, "a")
                .publish(feature("both", "1.0.0").add(REQUIRE, nested("a")).add(REQUIRE, nested("b")))
                .load("both");
        assertThat(running()).containsExactly("first 1.0.0", "part 2.0.0", "second 1.0.0", "server 2.0.0");
    }

    @Test
    void an_update_keeps_the_nested_features_that_it_was_imported_with() throws Exception {
        publishTwoReleases("api");
        bench.publish(feature("a", "1.1.0", "first 1.0.0").add(REQUIRE, nestedFrom("common", "1.0.0")));
        bench.change(Kind.UPDATE, "a");
        assertThat(running()).containsExactly("first 1.0.0", "part 1.0.0", "server 1.0.0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"own 1.0.0", "own 1.0.0;dependency=true"})
    void the_server_of_an_unloaded_feature_stops_although_another_feature_used_its_packages(String own)
            throws Exception {
        bench.publish(
                        feature("f", "1.0.0", "server 2.0.0"),
                        feature("g", "1.0.0", "app 1.0.0", own),
                        exporter("server", "2.0.0", "api").activator(Activators.Registers.class),
                        exporter("own", "1.0.0", "api"),
                        plain("app").header("Import-Package", "api"))
                .load("f")
                .load("g");
        assertThat(source("app", "api")).contains("server 2.0.0");
        bench.change(Kind.UNLOAD, "f");
        assertThat(running()).containsExactly("app 1.0.0", "own 1.0.0");
        assertThat(source("app", "api")).contains("own 1.0.0");
    }

    @Test
    void a_server_that_another_feature_cannot_do_without_stays_with_a_warning() throws Exception {
        bench.publish(
                        feature("f", "1.0.0", "server 2.0.0"),
                        feature("g", "1.0.0", "app 1.0.0"),
                        exporter("server", "2.0.0", "api").activator(Activators.Registers.class),
                        plain("app").header("Import-Package", "api"))
                .load("f")
                .load("g");
        assertThat(bench.draft(Kind.UNLOAD, "f").plan().warnings())
                .singleElement()
                .asString()
                .startsWith("server 2.0.0 keeps running without the configuration");
        bench.change(Kind.UNLOAD, "f");
        assertThat(running()).containsExactly("app 1.0.0", "server 2.0.0");
    }
}
