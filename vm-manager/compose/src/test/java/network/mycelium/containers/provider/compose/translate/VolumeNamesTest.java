package network.mycelium.containers.provider.compose.translate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.compose.TestProject;
import network.mycelium.containers.provider.namespace.Quota;
import network.mycelium.containers.provider.namespace.TenantRules;
import network.mycelium.containers.provider.volume.VolumeName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which stored volume the top-level volume `data` of the project `shop` means.
class VolumeNamesTest {
    /// @param stored separated by spaces; `G` stands for the owner of global volumes
    private static TestProject project(String definition, String stored, String tenant) {
        var project = new TestProject(
                "{services: {web: {image: a, volumes: ['data:/d']}}, volumes: {data: {%s}}}".formatted(definition));
        project.volumes.addAll(List.of(full(stored).split(" ")));
        project.tenants.add(tenant);
        return project;
    }

    private static String full(String names) {
        return names.replace("G/", "global.named.volumes_").replace("/", ".shared.volumes_");
    }

    private static String mounted(TestProject project) {
        Deployment web = project.document("web").deployment();
        return VolumeName.of(web, web.volumes().getFirst()).toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                 | ''                 | ''   | shop/data    | ''
            ''                                 | G/shop_data        | ''   | G/shop_data  | ''
            ''                                 | G/shop_data        | shop | shop/data    | ''
            name: media                        | ''                 | ''   | G/media      | ''
            name: media                        | G/media            | ''   | G/media      | ''
            name: media                        | shop/media G/media | ''   | shop/media   | name: shop_media
            name: media                        | blog/media         | ''   | G/media      | set name to blog_media
            name: media                        | blog/media         | blog | G/media      | ''
            name: media                        | G/media            | shop | shop/media   | is a tenant
            name: shop_media                   | ''                 | ''   | shop/media   | ''
            name: blog_media                   | blog/media         | shop | shop/blog_media | is a tenant
            external: true                     | G/data             | ''   | G/data       | ''
            external: {name: media}            | G/media            | ''   | G/media      | ''
            external: true, name: my_blog_html | my-blog/html       | ''   | my-blog/html | ''
            """)
    void a_name_is_global_and_existing_data_is_kept(
            String definition, String stored, String tenant, String expected, String warning) {
        TestProject project = project(definition, stored, tenant);
        assertThat(mounted(project)).isEqualTo(full(expected));
        assertThat(project.warnings).hasSize(warning.isEmpty() ? 0 : 1).allMatch(one -> one.contains(warning));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            driver: replicated               | old.shop_data
            driver: replicated               | old.shop.0_data
            driver: replicated               | shop/data
            driver: replicated, name: photos | old.shop_photos
            driver: replicated, name: photos | G/photos
            x-mycelium: {shared: false}      | shop/data
            x-mycelium: {kind: network}      | old.shop_data
            ''                               | web.shop_data
            name: photos                     | web.shop_photos
            """)
    void a_renamed_service_or_a_changed_driver_does_not_start_empty(String definition, String stored) {
        assertThatThrownBy(() -> mounted(project(definition, stored, "")))
                .hasMessageContaining("without the data of " + full(stored));
    }

    @ParameterizedTest
    @CsvSource({"kind: network, only one service", "shared: false, without the data of shop.shared.volumes_data"})
    void two_services_do_not_leave_the_volume_that_they_shared(String change, String refusal) {
        var project = new TestProject("""
                {services: {web: {image: a, volumes: ['data:/d']}, dump: {image: a, volumes: ['data:/d:ro']}},
                 volumes: {data: {x-mycelium: {%s}}}}""".formatted(change));
        project.volumes.add(full("shop/data"));
        assertThatThrownBy(() -> mounted(project)).hasMessageContaining(refusal);
    }

    @Test
    void a_volume_that_exists_or_another_services_or_projects_is_no_obstacle() {
        assertThat(mounted(project("driver: replicated", "shop/data web.shop_data", "")))
                .isEqualTo("web.shop_data");
        assertThat(mounted(project("driver: replicated", "blog/data web.blog_data G/data", "")))
                .isEqualTo("web.shop_data");
        var project = new TestProject("""
                {services: {web: {image: a, volumes: ['data:/d']}, agent: {image: a, volumes: ['data:/d']}},
                 volumes: {data: {x-mycelium: {shared: false}}}}""");
        project.volumes.add("agent.shop_data");
        assertThat(mounted(project)).isEqualTo("web.shop_data");
    }

    @Test
    void a_project_stays_with_the_global_volume_that_it_mounts() {
        TestProject project = project("name: media", "", "");
        project.deployed.add(project.document("web").deployment());
        project.volumes.add(full("shop/media"));
        assertThat(mounted(project)).isEqualTo(full("G/media"));
    }

    @Test
    void an_external_volume_has_to_exist_within_reach() {
        assertThatThrownBy(() -> mounted(project("external: true", "", "")))
                .hasMessageContaining("there is no volume data");
        assertThatThrownBy(() -> mounted(project("external: true, name: blog_db", "pg.blog_db", "")))
                .hasMessageContaining("belongs to one service");
        assertThatThrownBy(() -> mounted(project("external: true", "G/data", "shop")))
                .hasMessageContaining("there is no volume data");
    }

    @Test
    void no_volume_crosses_the_border_of_a_tenant_and_no_earlier_release_mounts_another_one() {
        Document web = project("name: blog_media", "blog/media", "").document("web");
        assertThat(TenantRules.foreignVolume(web.deployment(), "blog"::equals)).isPresent();
        assertThat(TenantRules.violations(web.deployment(), Quota.UNLIMITED))
                .anyMatch(one -> one.contains("own namespace"));
        assertThat(web.text()).contains("upgrade-this-node-to-document-format-3");
        assertThat(Document.parse(web.text())).isEqualTo(web);
    }
}
