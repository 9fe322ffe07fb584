package network.mycelium.containers.core.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.IntStream;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Port;
import network.mycelium.containers.core.address.ServiceAddresses;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiscoveryReaderTest {
    private static Document read(String fields) {
        return Document.parse(("{'name':'web'," + fields + "}").replace('\'', '"'));
    }

    @Test
    void a_port_can_be_published_at_several_places() {
        Document document = read("""
                'image':'nginx','aliases':['My_Web'],'headless':true,'access':{'namespaces':['shop'],'networks':['bob']},
                'ports':[{'port':80,'published':8080,'publishedAddress':'0.0.0.0'},
                         {'port':80,'published':81,'publishedAddress':'127.0.0.1'},
                         {'port':53,'protocol':'udp','published':8080}]""");

        assertThat(document.unknown()).isEmpty();
        Deployment web = document.deployment();
        assertThat(web.ports()).extracting(Port::publication).containsExactly("8080", "127.0.0.1:81", "8080/udp");
        assertThat(web.discovery().aliases()).containsExactly("my_web");
        assertThat(web.discovery().headless()).isTrue();
        assertThat(web.access().namespaces()).containsExactly("shop");
        assertThat(web.access().networks()).containsExactly("bob");
    }

    @Test
    void a_service_document_is_also_a_valid_deployment_without_replicas() {
        Document service = read("'kind':'service','ports':[80],'selector':{'app':'web'}");
        Deployment asEarlierVersionsReadIt = service.with("kind", null).deployment();

        assertThat(service.unknown()).isEmpty();
        assertThat(Document.parse(service.text())).isEqualTo(service);
        assertThat(asEarlierVersionsReadIt.replicas()).isZero();
        assertThat(asEarlierVersionsReadIt.driver().isBuiltIn()).isFalse();
    }

    @Test
    void a_selector_matches_labels_in_its_own_namespace() {
        var backends = read("'kind':'service','ports':[80],'selector':{'app':'web'}")
                .deployment()
                .discovery()
                .backends()
                .orElseThrow();
        Deployment labelled = read("'image':'a','labels':{'app':'web','v':'2'}").deployment();

        assertThat(backends.includes("default", labelled)).isTrue();
        assertThat(backends.includes("other", labelled)).isFalse();
        assertThat(backends.includes("default", read("'image':'a'").deployment()))
                .isFalse();
    }

    @Test
    void each_of_a_thousand_replicas_has_its_own_address() {
        var range = ServiceAddresses.of("10.96.0.0/16");
        List<String> few = range.grown("web.default", List.of(), 16, List.of("10.96.0.16"));
        List<String> all = range.grown("web.default", few, 1000, List.of("10.96.0.16", few.getFirst()));
        Deployment web = read("'image':'a','address':'10.96.0.16'")
                .with("addressBlocks", all)
                .deployment();

        assertThat(all).startsWith(few.getFirst());
        assertThat(IntStream.rangeClosed(1, 1000)
                        .mapToObj(number ->
                                ServiceAddresses.ofReplica(web, number).orElseThrow()))
                .doesNotHaveDuplicates()
                .doesNotContain(web.address());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            "'image':'a','ports':[{'port':1,'published':80},{'port':2,'published':80}]" | 80 is published twice
            "'image':'a','ports':[{'port':1,'publishedAddress':'127.0.0.1'}]" | requires the field published
            "'image':'a','ports':[{'port':1,'published':1,'publishedAddress':'eth0'}]" | is not an IP address
            "'image':'a','ports':[{'port':1,'published':1,'publishedAddress':'8080'}]" | is not an IP address
            "'image':'a','aliases':['a b']" | is not a host name
            "'kind':'service','ports':[80]" | exactly one of
            "'kind':'service','targets':['a']" | needs a port
            "'kind':'service','targets':['a'],'ports':[80],'replicas':2" | replicas: a service document does not
            "'kind':'service','externalName':'a.example','headless':true" | only a DNS name
            """)
    void invalid_fields_are_refused(String fields, String message) {
        assertThatThrownBy(() -> read(fields)).hasMessageContaining(message);
    }
}
