package network.mycelium.containers.provider.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.State.Home;
import network.mycelium.component.Director;
import network.mycelium.component.state.StateBinding.Start;
import network.mycelium.containers.core.address.ServiceAddresses;
import network.mycelium.containers.core.document.Document;
import network.mycelium.node.Fakes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the directive of a deployment says about its host paths and shared volumes.
class HostPathDirectivesTest {
    private static final String PROJECT = "'labels': {'com.docker.compose.project': 'shop'},";

    private final List<Directive> directives = new ArrayList<>();
    private final DeploymentDirectives directing = new DeploymentDirectives(
            ServiceAddresses.of("10.96.0.0/16"),
            Fakes.of(Director.class, Map.of("directives", _ -> directives, "nodes", _ -> List.of())));

    private Directive directive(String name, String fields, String mount) {
        String json = "{'name': '%s', 'image': 'a', %s 'volumes': [{'kind': 'host', 'target': '/d', 'source': %s}]}"
                .formatted(name, fields == null ? "" : fields.replace("PROJECT", PROJECT), mount);
        return directing.directive(directing.changed(Document.fieldsOf(json.replace('\'', '"')), true));
    }

    private static String shown(Directive directive) {
        String shared = directive
                .state()
                .shared()
                .map(all -> all.stream()
                        .map(one -> " " + one.name() + (one.pins() ? "" : ":ro"))
                        .collect(Collectors.joining()))
                .orElse(" undeclared");
        return "%s %s %d%s"
                .formatted(directive.state().kind(), directive.spread().layout(), directive.count(), shared);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            | '/srv//./db/'                | PER_REPLICA SPREAD 1 /srv/db
            | '/srv/db', 'readOnly': true  | NONE SPREAD 1 /srv/db:ro
            | '/mnt/nfs', 'pin': false     | NONE SPREAD 1
            | '/etc/localtime'             | NONE SPREAD 1
            | '/var/run/docker.sock'       | NONE SPREAD 1
            | '/dev/dri/card0'             | NONE SPREAD 1
            | '/dev/sdb'                   | PER_REPLICA SPREAD 1 /dev/sdb
            | '/system'                    | PER_REPLICA SPREAD 1 /system
            'replicas': 'all',                          | '/srv/db' | NONE SPREAD -1
            'replicas': 3,                              | '/srv/db' | PER_REPLICA SPREAD 3 /srv/db
            'replicas': 3, PROJECT                      | '/srv/db' | PER_REPLICA TOGETHER 3 /srv/db
            'replicas': 3, 'stateful': true,            | '/srv/db' | PER_REPLICA ORDINALS 3 /srv/db
            'replicas': 2, 'placement': {'perNode': 2}, | '/srv/db' | PER_REPLICA TOGETHER 2 /srv/db
            'replicas': 3, 'placement': {'perNode': 2}, | '/srv/db' | NONE SPREAD 3 undeclared
            'job': {'parallelism': 3, 'completions': 3}, | '/srv/db' | PER_REPLICA SPREAD 1 /srv/db
            """)
    void a_writable_path_with_data_pins_its_replicas(String fields, String mount, String expected) {
        assertThat(shown(directive("db", fields, mount))).isEqualTo(expected);
    }

    @Test
    void replicas_that_write_on_several_nodes_are_not_gathered_on_one() {
        directives.add(directive("db", "'replicas': 3,", "'/srv/db'"));
        assertThat(shown(directive("db", "'replicas': 3, PROJECT", "'/srv/db'")))
                .startsWith("NONE SPREAD 3");
    }

    @Test
    void only_the_services_of_a_project_prefer_the_node_of_its_other_paths() {
        Directive db = directive("db", "PROJECT", "'/srv/db'");
        directives.add(db.with(db.state().with(List.of(new Home(0, "oak", 0, Start.NEW)))));
        assertThat(directive("web", "PROJECT", "'/srv/www'").prefer())
                .extracting(Directive.Preference::members)
                .containsExactly("oak");
        assertThat(directive("web", "", "'/srv/www'").prefer()).isEmpty();
    }

    private Directive claiming(String name, String tied) {
        String json =
                "{'name': '%s', 'image': 'a', 'x-kubernetes': {%s}, 'volumes': [{'source': '%1$s', 'target': '/d', 'shared': true}]}"
                        .formatted(name, tied);
        return directing.directive(directing.changed(Document.fieldsOf(json.replace('\'', '"')), true));
    }

    @Test
    void a_claim_prefers_the_node_of_another_only_if_a_pod_mounts_both() {
        Directive first = claiming("first", "");
        directives.add(first.with(first.state().with(List.of(new Home(0, "oak", 0, Start.NEW)))));
        assertThat(claiming("second", "").prefer()).isEmpty();
        assertThat(claiming("second", "'tied': ['third']").prefer()).isEmpty();
        assertThat(claiming("second", "'tied': ['first']").prefer())
                .extracting(Directive.Preference::members)
                .containsExactly("oak");
    }
}
