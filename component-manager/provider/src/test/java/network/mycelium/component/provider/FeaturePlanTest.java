package network.mycelium.component.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import network.mycelium.component.Change.Kind;
import org.junit.jupiter.api.Test;
import org.osgi.framework.Bundle;

/// The bundles and wires that Karaf gives a set of features.
class FeaturePlanTest extends FeatureWorkbench {
    @Test
    void a_dependency_is_installed_if_any_import_can_use_it_and_nothing_else_of_the_index_is() throws Exception {
        bench.publish(
                        feature(
                                "f",
                                "1.0.0",
                                "app 1.0.0",
                                "a 1.0.0;dependency=true",
                                "b 1.0.0;dependency=true",
                                "c 1.0.0;dependency=true"),
                        plain("app").header("Import-Package", "a,b;resolution:=optional,d;resolution:=optional"),
                        exporter("a", "1.0.0", "a"),
                        exporter("a", "1.5.0", "a"),
                        exporter("b", "1.0.0", "b"),
                        exporter("c", "1.0.0", "c"),
                        exporter("d", "1.0.0", "d"))
                .load("f");
        assertThat(running()).containsExactly("a 1.0.0", "app 1.0.0", "b 1.0.0");
        assertThat(bench.change(Kind.UNLOAD, "f").active()).isEmpty();
    }

    @Test
    void bundles_that_export_what_they_import_share_one_copy() throws Exception {
        bench.publish(
                        feature("f", "1.0.0", "one 1.0.0", "two 1.1.0", "spare 2.0.0;dependency=true"),
                        exporter("one", "1.0.0", "api").header("Import-Package", "api"),
                        exporter("two", "1.1.0", "api").header("Import-Package", "api"),
                        exporter("spare", "2.0.0", "api"))
                .load("f");
        assertThat(running()).containsExactly("one 1.0.0", "two 1.1.0");
        assertThat(source("one", "api")).contains("two 1.1.0");
    }

    @Test
    void a_dependency_gives_way_to_a_copy_that_a_later_feature_cannot_do_without() throws Exception {
        bench.publish(
                        feature("cxf", "1.0.0", "core 1.0.0", "first 1.0.0;dependency=true"),
                        feature("whiteboard", "1.0.0", "board 1.0.0", "second 1.0.0;dependency=true")
                                .add(REQUIRE, nested("cxf")),
                        feature("later", "1.0.0", "app 1.0.0").add(REQUIRE, nested("cxf")),
                        exporter("first", "1.0.0", "api"),
                        exporter("second", "1.0.0", "api").add(PROVIDE, "contract;uses:=api"),
                        plain("core").header("Import-Package", "api"),
                        plain("app").header("Import-Package", "api"),
                        plain("board").header("Import-Package", "api").add(REQUIRE, "contract"))
                .load("cxf")
                .load("whiteboard");
        assertThat(running()).containsExactly("board 1.0.0", "core 1.0.0", "second 1.0.0");
        bench.change(Kind.UNLOAD, "whiteboard").load("later");
        assertThat(source("app", "api")).isEqualTo(source("core", "api"));
    }

    @Test
    void the_base_comes_with_each_feature_and_is_the_last_choice_of_other_bundles() throws Exception {
        bench.publish(
                        exporter("base", "1.0.0", "log")
                                .add(PROVIDE, "mycelium.karaf.feature;mycelium.karaf.feature=framework"),
                        exporter("log", "0.9.0", "log"),
                        feature("f", "1.0.0", "app 1.0.0", "log 0.9.0;dependency=true"),
                        plain("app").header("Import-Package", "log"),
                        plain("alone").header("Import-Package", "log"))
                .load("f");
        assertThat(running()).containsExactly("app 1.0.0", "base 1.0.0");
        bench.load("alone").change(Kind.UNLOAD, "f");
        assertThat(running()).containsExactly("alone 1.0.0", "log 0.9.0");
    }

    @Test
    void a_requirement_or_an_import_installs_a_dependency_feature_whole() throws Exception {
        String optional = ";resolution:=optional;effective:=karaf.dependency";
        bench.publish(
                        feature("f", "1.0.0", "app 1.0.0")
                                .add(REQUIRE, "manager;effective:=karaf")
                                .add(REQUIRE, nested("manager") + optional)
                                .add(REQUIRE, nested("library") + optional)
                                .add(REQUIRE, nested("unused") + optional),
                        feature("manager", "1.0.0", "m 1.0.0").add(PROVIDE, "manager;effective:=karaf"),
                        feature("another", "2.0.0", "u 1.0.0").add(PROVIDE, "manager;effective:=karaf"),
                        feature("library", "1.0.0", "a 1.0.0", "beside 1.0.0"),
                        feature("unused", "1.0.0", "u 1.0.0"),
                        plain("app").header("Import-Package", "a"),
                        exporter("a", "1.0.0", "a"),
                        plain("beside"),
                        plain("m"),
                        plain("u"))
                .load("f");
        assertThat(running()).containsExactly("a 1.0.0", "app 1.0.0", "beside 1.0.0", "m 1.0.0");
        assertThat(bench.change(Kind.UNLOAD, "f").active()).isEmpty();
    }

    @Test
    void a_feature_does_not_take_a_part_of_one_that_it_does_not_name() throws Exception {
        bench.publish(
                feature("console", "1.0.0", "app 1.0.0"),
                feature("http", "1.0.0", "api 1.0.0", "server 1.0.0"),
                plain("app").header("Import-Package", "api"),
                exporter("api", "1.0.0", "api"),
                plain("server"));
        assertThatThrownBy(() -> bench.load("console")).hasMessageContaining("the feature http has it");
        bench.load("http").load("console");
        assertThat(running()).containsExactly("api 1.0.0", "app 1.0.0", "server 1.0.0");
    }

    @Test
    void a_conditional_comes_and_goes_with_its_condition_in_any_order() throws Exception {
        bench.publish(
                feature("f", "1.0.0", "app 1.0.0"),
                feature("g", "1.0.0", "other 1.0.0"),
                conditional("f", nested("g"), "bridge 1.0.0"),
                conditional("g", "extender;filter:=\"(extender=x)\"", "plugin 1.0.0"),
                plain("app").add(PROVIDE, "extender;extender=x"),
                exporter("other", "1.0.0", "other"),
                plain("bridge").header("Import-Package", "other"),
                plain("plugin"));
        List<String> all = List.of("app 1.0.0", "bridge 1.0.0", "other 1.0.0", "plugin 1.0.0");
        bench.load("f");
        assertThat(running()).containsExactly("app 1.0.0");
        bench.load("g");
        assertThat(running()).isEqualTo(all);
        bench.change(Kind.UNLOAD, "f");
        assertThat(running()).containsExactly("other 1.0.0");
        bench.load("f");
        assertThat(running()).isEqualTo(all);
        bench.change(Kind.UNLOAD, "g");
        assertThat(running()).containsExactly("app 1.0.0");
    }

    @Test
    void a_conditional_that_does_not_resolve_is_named_and_left_out() throws Exception {
        bench.publish(
                feature("f", "1.0.0").add(REQUIRE, nested("g")),
                feature("g", "1.0.0"),
                conditional("f", nested("g"), "bridge 1.0.0"),
                plain("bridge").header("Import-Package", "absent"));
        assertThat(bench.draft(Kind.LOAD, "f").plan().warnings())
                .singleElement()
                .asString()
                .contains("karaf.conditional.f.1", "package absent");
        bench.load("f");
        assertThat(running()).isEmpty();
    }

    @Test
    void bundles_start_by_prerequisite_and_start_level() throws Exception {
        bench.publish(
                feature("f", "1.0.0", "a 1.0.0;start-level:Long=80", "b 1.0.0;start-level:Long=20")
                        .add(REQUIRE, nested("inner"))
                        .add(REQUIRE, nested("first") + ";prerequisite:=true"),
                feature("inner", "1.0.0", "c 1.0.0;start-level:Long=30"),
                feature("first", "1.0.0", "d 1.0.0;start-level:Long=90"),
                plain("a"),
                plain("b"),
                plain("c"),
                plain("d"));
        var set = bench.load("f").onDisk();
        assertThat(set.running().stream().map(set::id))
                .startsWith("d 1.0.0", "b 1.0.0", "c 1.0.0", "a 1.0.0")
                .endsWith("karaf.feature.f 1.0.0");
    }

    @Test
    void an_application_starts_after_and_stops_before_its_nested_features_and_their_conditionals() throws Exception {
        bench.publish(
                feature("f", "1.0.0", "app 1.0.0").add(REQUIRE, nested("pool")).add(REQUIRE, nested("tx")),
                feature("pool", "1.0.0", "pool 1.0.0"),
                feature("tx", "1.0.0", "manager 1.0.0"),
                conditional("tx", nested("pool"), "bridge 1.0.0"),
                plain("app"),
                plain("pool"),
                plain("manager"),
                plain("bridge"));
        var set = bench.load("f").onDisk();
        assertThat(set.running().stream().map(set::id))
                .startsWith("pool 1.0.0", "manager 1.0.0", "bridge 1.0.0", "app 1.0.0");
        assertThat(bench.draft(Kind.UNLOAD, "f").plan().stop()).containsSubsequence("app 1.0.0", "bridge 1.0.0");
    }

    @Test
    void a_bundle_that_is_not_to_start_is_resolved_and_ready() throws Exception {
        bench.publish(feature("f", "1.0.0", "idle 1.0.0;start=false"), plain("idle"))
                .load("f");
        assertThat(bundle("idle").getState()).isEqualTo(Bundle.RESOLVED);
        assertThat(bench.readiness.problem(List.of(bundle("idle")))).isEmpty();
    }

    @Test
    void a_service_that_a_feature_declares_is_not_expected_of_its_own_bundle() throws Exception {
        bench.publish(feature("f", "1.0.0").add(PROVIDE, "osgi.service;objectClass=a.Service;effective:=karaf"));
        assertThat(bench.load("f").active()).containsExactly("karaf.feature.f 1.0.0");
    }

    @Test
    void an_optional_import_follows_a_feature_that_comes_and_goes_later() throws Exception {
        bench.publish(
                        feature("cxf", "1.0.0", "core 1.0.0", "bystander 1.0.0"),
                        feature("blueprint", "1.0.0", "extender 1.0.0"),
                        plain("core").header("Import-Package", "blueprint;resolution:=optional"),
                        plain("bystander"),
                        exporter("extender", "1.0.0", "blueprint"))
                .load("cxf");
        assertThat(bench.draft(Kind.LOAD, "blueprint").plan().restart())
                .contains("core 1.0.0")
                .doesNotContain("bystander 1.0.0");
        bench.load("blueprint");
        assertThat(source("core", "blueprint")).contains("extender 1.0.0");
        bench.change(Kind.UNLOAD, "blueprint");
        assertThat(running()).containsExactly("bystander 1.0.0", "core 1.0.0");
    }

    @Test
    void an_update_installs_what_the_new_version_lists_and_a_rollback_what_the_old_one_did() throws Exception {
        bench.publish(
                        feature("f", "1.0.0", "app 1.0.0", "same 1.0.0", "lib 1.2.0;dependency=true", "gone 1.0.0")
                                .add(REQUIRE, nested("inner")),
                        feature("inner", "1.0.0", "shared 1.0.0"),
                        plain("app").header("Import-Package", "lib,kept"),
                        plain("same").header("Import-Package", "kept"),
                        plain("gone"),
                        exporter("shared", "1.0.0", "kept"),
                        exporter("shared", "1.5.0", "kept"),
                        exporter("lib", "1.2.0", "lib"))
                .load("f");
        List<String> before = running();
        bench.publish(
                feature("f", "1.1.0", "app 1.0.0", "same 1.0.0", "renamed 1.1.0;dependency=true")
                        .add(REQUIRE, nested("inner")),
                exporter("renamed", "1.1.0", "lib"));
        assertThat(bench.draft(Kind.UPDATE, "f").plan().restart()).containsExactly("app 1.0.0");
        bench.change(Kind.UPDATE, "f");
        assertThat(running()).containsExactly("app 1.0.0", "renamed 1.1.0", "same 1.0.0", "shared 1.0.0");
        bench.change(Kind.ROLLBACK, "f");
        assertThat(running()).isEqualTo(before);
    }

    @Test
    void the_users_of_an_updated_bundle_move_to_its_new_version() throws Exception {
        bench.publish(
                        feature("f", "1.0.0", "lib 1.0.0"),
                        feature("g", "1.0.0", "user 1.0.0"),
                        exporter("lib", "1.0.0", "lib"),
                        plain("user").header("Import-Package", "lib"))
                .load("f")
                .load("g");
        bench.publish(feature("f", "1.1.0", "lib 1.1.0"), exporter("lib", "1.1.0", "lib"));
        bench.change(Kind.UPDATE, "f");
        assertThat(running()).containsExactly("lib 1.1.0", "user 1.0.0");
    }

    @Test
    void a_feature_is_also_known_by_its_symbolic_name() throws Exception {
        bench.publish(feature("f", "1.0.0", "app 1.0.0"), plain("app")).load("karaf.feature.f");
        assertThat(running()).containsExactly("app 1.0.0");
        assertThat(bench.change(Kind.UNLOAD, "karaf.feature.f").active()).isEmpty();
    }

    @Test
    void a_feature_that_an_earlier_release_imported_gives_way_to_a_new_import() throws Exception {
        bench.publish(
                TestBundle.named("feature.f", "1.0.0")
                        .add(PROVIDE, "mycelium.component;mycelium.component=f;version:Version=1"),
                feature("f", "1.0.0"));
        assertThat(bench.load("f").active()).containsExactly("karaf.feature.f 1.0.0");
    }
}
