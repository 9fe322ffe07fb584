package network.mycelium.kubernetes.core.schema;

import static network.mycelium.kubernetes.core.schema.Samples.errors;
import static network.mycelium.kubernetes.core.schema.Samples.withSpec;
import static org.assertj.core.api.Assertions.assertThat;

import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The rules of the API reference for Services, Ingresses and NetworkPolicies.
class NetworkValidationTest {
    private static String errorsOf(Kind kind, String spec) {
        return errors(withSpec(kind, spec), "spec.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ports: []                                                        | Required ports
            ports: [], clusterIP: None                                       | ``
            clusterIP: None, type: NodePort                                  | Invalid clusterIPs[0]
            clusterIP: None, type: LoadBalancer                              | Invalid clusterIPs[0]
            clusterIP: none                                                  | Invalid clusterIPs[0]
            clusterIP: 10.96.0.1, clusterIPs: [10.96.0.2]                    | Invalid clusterIPs
            type: Headless                                                   | NotSupported type
            type: ExternalName, ports: [], externalName: db.example.org.     | ``
            type: ExternalName                                               | Required externalName
            type: ExternalName, externalName: 'https://a'                    | Invalid externalName
            type: ExternalName, externalName: a, clusterIP: None             | Forbidden clusterIPs
            type: ExternalName, externalName: a, ipFamilies: [IPv4]          | Forbidden ipFamilies
            externalTrafficPolicy: Local                                     | Invalid externalTrafficPolicy
            externalTrafficPolicy: Local, type: NodePort                     | ``
            externalTrafficPolicy: Local, externalIPs: [192.0.2.1]           | ``
            loadBalancerClass: a                                             | Forbidden loadBalancerClass
            allocateLoadBalancerNodePorts: true, type: NodePort              | Forbidden allocateLoadBalancerNodePorts
            type: LoadBalancer, loadBalancerSourceRanges: [' 192.0.2.0/24 '] | ``
            ports: [{port: 80, nodePort: 30000}]                             | Forbidden ports[0].nodePort
            """)
    void a_service_has_only_the_fields_of_its_type(String spec, String expected) {
        assertThat(errorsOf(Kind.SERVICE, spec)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {port: 65535, targetPort: http} | ``
            {port: 65536, targetPort: 1} | Invalid ports[0].port
            {port: 1, targetPort: 65536} | Invalid ports[0].targetPort
            {port: 1, targetPort: '80'} | Invalid ports[0].targetPort
            {port: 1, protocol: HTTP} | NotSupported ports[0].protocol
            {port: 1, name: longer-than-fifteen-letters} | ``
            {port: 1, name: HTTP} | Invalid ports[0].name
            {port: 1, appProtocol: kubernetes.io/h2c} | ``
            {port: 1, name: a}, {port: 2} | Required ports[1].name
            {port: 1, name: a}, {port: 2, name: a} | Duplicate ports[1].name
            {port: 1, name: a}, {port: 1, name: b} | Duplicate ports[1]
            {port: 1, name: a, nodePort: 30000}, {port: 1, name: b, nodePort: 30000, protocol: UDP} | ``
            {port: 1, name: a, nodePort: 30000}, {port: 2, name: b, nodePort: 30000} | Duplicate ports[1].nodePort
            """)
    void the_ports_of_a_service_differ_in_name_and_in_number_or_protocol(String ports, String expected) {
        assertThat(errorsOf(Kind.SERVICE, "type: NodePort, ports: [" + ports + "]"))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, true", "86400, true", "86401, false"})
    void a_session_affinity_lasts_at_most_a_day(int seconds, boolean isValid) {
        String spec = "sessionAffinity: ClientIP, sessionAffinityConfig: {clientIP: {timeoutSeconds: %d}}";

        assertThat(errorsOf(Kind.SERVICE, spec.formatted(seconds)))
                .isEqualTo(isValid ? "" : "Invalid sessionAffinityConfig.clientIP.timeoutSeconds");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            example.org    | true
            *.example.org  | true
            *              | false
            a.*.org        | false
            *a.example.org | false
            Example.org    | false
            example.org:80 | false
            192.0.2.1      | false
            """)
    void the_host_of_an_ingress_is_a_dns_name_whose_first_label_may_be_a_wildcard(String host, boolean isValid) {
        assertThat(errorsOf(Kind.INGRESS, "rules: [{host: '%s'}]".formatted(host)))
                .isEqualTo(isValid ? "" : "Invalid rules[0].host");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            pathType: Prefix, path: /a/b.c/             | ``
            pathType: ImplementationSpecific            | ``
            pathType: ImplementationSpecific, path: //a | ``
            pathType: ImplementationSpecific, path: a   | Invalid path
            path: /a                                    | Required pathType
            pathType: Regex, path: /a                   | NotSupported pathType
            pathType: Exact                             | Invalid path
            pathType: Prefix, path: /a//b               | Invalid path
            pathType: Prefix, path: /a/./b              | Invalid path
            pathType: Exact, path: /a/..                | Invalid path
            pathType: Exact, path: /a%2Fb               | Invalid path
            """)
    void the_path_of_an_ingress_is_absolute_and_normalized(String path, String expected) {
        JsonObject ingress = withSpec(
                Kind.INGRESS,
                "rules: [{http: {paths: [{%s, backend: {service: {name: a, port: {name: http}}}}]}}]".formatted(path));

        assertThat(errors(ingress, "spec.rules[0].http.paths[0].")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            null                                | Invalid spec
            {service: null}                     | Invalid defaultBackend
            {resource: {kind: Bucket, name: a}} | Invalid defaultBackend
            {service: {port: {name: http}}}     | Invalid defaultBackend
            {service: {port: null}}             | Required defaultBackend
            {service: {name: null}}             | Required defaultBackend.service.name
            {service: {name: 1a}}               | Invalid defaultBackend.service.name
            """)
    void an_ingress_leads_to_one_port_of_one_backend(String change, String expected) {
        assertThat(errorsOf(Kind.INGRESS, "defaultBackend: " + change)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            port: 80, endPort: 80    | ``
            protocol: UDP            | ``
            port: 80, endPort: 79    | Invalid endPort
            port: http, endPort: 90  | Invalid endPort
            endPort: 90              | Invalid endPort
            port: 80, endPort: 65536 | Invalid endPort
            port: 0                  | Invalid port
            protocol: ICMP           | NotSupported protocol
            """)
    void a_range_of_a_policy_ascends_from_a_number(String port, String expected) {
        JsonObject policy = withSpec(Kind.NETWORK_POLICY, "ingress: [{ports: [{" + port + "}]}]");

        assertThat(errors(policy, "spec.ingress[0].ports[0].")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            podSelector: {}, namespaceSelector: {} | ``
            `` | Required to[0]
            podSelector: {}, ipBlock: {cidr: 10.0.0.0/8} | Forbidden to[0]
            ipBlock: {} | Required to[0].ipBlock.cidr
            ipBlock: {cidr: 10.0.0.1} | Invalid to[0].ipBlock.cidr
            ipBlock: {cidr: 10.0.0.0/33} | Invalid to[0].ipBlock.cidr
            ipBlock: {cidr: 10.0.0.0/8, except: [10.128.0.0/9]} | ``
            ipBlock: {cidr: 10.0.0.0/8, except: [10.0.0.0/8]} | Invalid to[0].ipBlock.except[0]
            ipBlock: {cidr: 10.0.0.0/8, except: [11.0.0.0/16]} | Invalid to[0].ipBlock.except[0]
            ipBlock: {cidr: '::/0', except: ['2001:db8::/32']} | ``
            ipBlock: {cidr: '::/0', except: [10.0.0.0/8]} | Invalid to[0].ipBlock.except[0]
            podSelector: {matchExpressions: [{key: a, operator: In}]} | Required to[0].podSelector.matchExpressions[0].values
            podSelector: {matchExpressions: [{key: a, operator: Gt}]} | Invalid to[0].podSelector.matchExpressions[0].operator
            """)
    void a_peer_of_a_policy_is_either_selectors_or_a_network(String peer, String expected) {
        JsonObject policy = withSpec(Kind.NETWORK_POLICY, "egress: [{to: [{" + peer + "}]}]");

        assertThat(errors(policy, "spec.egress[0].")).isEqualTo(expected);
    }
}
