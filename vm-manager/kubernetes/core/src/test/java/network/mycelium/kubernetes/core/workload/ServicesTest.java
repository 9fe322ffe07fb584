package network.mycelium.kubernetes.core.workload;

import static network.mycelium.kubernetes.core.schema.Samples.assertRefused;
import static network.mycelium.kubernetes.core.schema.Samples.at;
import static network.mycelium.kubernetes.core.schema.Samples.fields;
import static network.mycelium.kubernetes.core.schema.Samples.value;
import static network.mycelium.kubernetes.core.schema.Samples.withSpec;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.workload.compile.CompiledObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a Service listens on, and where its connections go.
class ServicesTest {
    private final Compiled compiled = new Compiled();

    /// `PROTOCOL/PORT>TARGET`, and `@PUBLISHED` if nodes listen.
    private static String ports(CompiledObject service) {
        return service.document().children("ports").stream()
                .map(port -> "%s/%d>%d%s"
                        .formatted(
                                port.text("protocol"),
                                port.number("port"),
                                port.number("target"),
                                port.has("published") ? "@" + port.number("published") : ""))
                .collect(Collectors.joining(" "));
    }

    private List<Long> nodePorts() {
        return compiled.cluster.get(Kind.SERVICE, "web").children("spec", "ports").stream()
                .map(port -> port.number("nodePort"))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ports: [{port: 80}]                                         | tcp/80>80
            ports: [{port: 53, targetPort: 5353, protocol: UDP}]        | udp/53>5353
            ports: [{port: 80, targetPort: http}]                       | tcp/80>8080
            ports: [{port: 80, name: a-name-of-more-than-15}]           | tcp/80>80
            type: NodePort, ports: [{port: 80, nodePort: 30000}]        | tcp/80>80@30000
            type: LoadBalancer, ports: [{port: 80, nodePort: 32767}]    | tcp/80>80@32767 tcp/80>80@80
            type: LoadBalancer, ports: [{port: 30000, nodePort: 30000}] | tcp/30000>30000@30000
            type: LoadBalancer, allocateLoadBalancerNodePorts: false    | tcp/80>80@80
            """)
    void a_port_leads_to_its_target_and_is_published_by_its_type(String spec, String expected) {
        compiled.deployment("", "ports: [{name: http, containerPort: 8080}]");

        assertThat(ports(compiled.spec(Kind.SERVICE, spec))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            clusterIP: None, ports: []                       | headless: true
            ``                                               | headless: false, selector: {app: web}
            type: ExternalName, externalName: db.example.org | externalName: db.example.org
            """)
    void the_name_resolves_to_an_address_to_the_pods_or_to_another_name(String spec, String expected) {
        assertThat(compiled.spec(Kind.SERVICE, spec).document()).containsAllEntriesOf(fields(expected));
    }

    @Test
    void the_longest_name_still_resolves() {
        String name = "a".repeat(63);

        assertThat(compiled.of(compiled.create(Kind.SERVICE, "metadata: {name: " + name + "}"))
                        .document()
                        .texts("aliases"))
                .containsExactly(name);
    }

    @ParameterizedTest
    @CsvSource({"http, 81, ''", "http, 82, InvalidTargetPort", "other, 82, ''"})
    void a_named_target_has_one_number_in_all_selected_pods(String name, int number, String reason) {
        compiled.deployment("", "ports: [{name: http, containerPort: 81}]");
        compiled.create(Compiled.workload(
                Kind.DAEMON_SET, "", "ports: [{name: %s, containerPort: %d}]".formatted(name, number)));

        CompiledObject service = compiled.spec(Kind.SERVICE, "ports: [{port: 80, targetPort: http}]");

        assertThat(Compiled.obstacle(service).split(":", 2)[0]).isEqualTo(reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            selector: null                                                          | selector
            selector: {statefulset.kubernetes.io/pod-name: db-0}                    | selector
            clusterIP: 192.0.2.1                                                    | clusterIP
            externalIPs: [192.0.2.1]                                                | externalIPs
            ipFamilies: [IPv6]                                                      | ipFamilies
            ipFamilyPolicy: RequireDualStack                                        | ipFamilyPolicy
            type: LoadBalancer, loadBalancerSourceRanges: [0.0.0.0/0, 192.0.2.0/24] | loadBalancerSourceRanges
            type: NodePort, ports: [{port: 1, nodePort: 29999}]                     | ports[0].nodePort
            type: NodePort, ports: [{port: 1, nodePort: 32768}]                     | ports[0].nodePort
            """)
    void what_the_network_cannot_serve_is_refused(String spec, String field) {
        assertRefused(422, "spec." + field + ": ", () -> compiled.spec(Kind.SERVICE, spec));
    }

    @Test
    void node_ports_are_distinct_and_in_their_range() {
        String ports = IntStream.rangeClosed(1, 60)
                .mapToObj("{name: p%1$d, port: %1$d}"::formatted)
                .collect(Collectors.joining(", "));

        compiled.spec(Kind.SERVICE, "type: NodePort, ports: [" + ports + "]");

        assertThat(nodePorts()).hasSize(60).doesNotHaveDuplicates().allMatch(port -> port >= 30_000 && port <= 32_767);
    }

    @Test
    void an_update_that_omits_the_node_port_keeps_it() {
        compiled.spec(Kind.SERVICE, "type: NodePort, ports: [{port: 80, nodePort: 31000}]");

        compiled.patch(Kind.SERVICE, "spec: {type: LoadBalancer, ports: [{port: 81}]}");

        assertThat(nodePorts()).containsExactly(31_000L);
    }

    @Test
    void a_service_that_becomes_internal_closes_its_node_port() {
        compiled.spec(Kind.SERVICE, "type: LoadBalancer");

        assertThat(ports(compiled.of(compiled.patch(Kind.SERVICE, "spec: {type: ClusterIP}"))))
                .isEqualTo("tcp/80>80");
    }

    @Test
    void a_node_port_is_taken_in_all_namespaces() {
        String spec = "spec: {type: NodePort, ports: [{port: 80, nodePort: 31000}]}";
        compiled.create(Kind.NAMESPACE, "metadata: {name: other}");
        compiled.create(Kind.SERVICE, "metadata: {namespace: other}, " + spec);

        assertRefused(422, "already allocated", () -> compiled.create(Kind.SERVICE, spec));
    }

    @ParameterizedTest
    @CsvSource({"TCP, tcp/53>53", "UDP, udp/53>53@53"})
    void a_later_load_balancer_gets_a_taken_port_only_for_another_protocol(String protocol, String expected) {
        String spec = "type: LoadBalancer, allocateLoadBalancerNodePorts: false, ports: [{port: 53, protocol: %s}]";
        compiled.create(Metadata.with(withSpec(Kind.SERVICE, spec.formatted("TCP")), "name", "first"));

        assertThat(ports(compiled.spec(Kind.SERVICE, spec.formatted(protocol)))).isEqualTo(expected);
    }

    @Test
    void the_endpoints_show_the_target_of_each_protocol() {
        compiled.deployment("", "");
        compiled.spec(
                Kind.SERVICE,
                "ports: [{name: t, port: 53, targetPort: 1}, {name: u, port: 53, targetPort: 2, protocol: UDP}]");

        compiled.cluster.settle();

        assertThat(at(compiled.cluster.get(Kind.ENDPOINTS, "web"), "subsets.0.ports"))
                .isEqualTo(value("[{name: t, port: 1, protocol: TCP}, {name: u, port: 2, protocol: UDP}]"));
    }
}
