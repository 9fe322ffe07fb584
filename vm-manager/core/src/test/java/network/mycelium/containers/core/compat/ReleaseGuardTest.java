package network.mycelium.containers.core.compat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.mycelium.containers.core.document.Document;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReleaseGuardTest {
    private static final String MARK = "upgrade-this-node-to-document-format-2";

    private static Document document(String fields) {
        return Document.parse(
                "{'name': 'a', 'image': 'a', %s}".formatted(fields).replace('\'', '"'));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'setup': {'nonRoot': true}",
                "'setup': {'fsGroup': 5}, 'secrets': ['own']",
                "'machine': {'diskGiB': 1, 'replicated': {}}",
                "'sidecars': [{'name': 's', 'image': 'a', 'volumes': [{'kind': 'replicated', 'source': 'd', 'target': '/d'}]}]"
            })
    void only_an_earlier_release_sees_the_missing_secret(String fields) {
        Document document = document(fields);
        assertThat(Document.fieldsOf(document.text()).get("secrets"))
                .asInstanceOf(InstanceOfAssertFactories.LIST)
                .containsOnlyOnce(MARK);

        Document read = Document.parse(document.text());
        assertThat(read).isEqualTo(document);
        assertThat(read.text()).isEqualTo(document.text());
        assertThat(read.deployment().secrets()).extracting("name").isSubsetOf("own");
    }

    @Test
    void an_earlier_release_starts_nothing_of_a_tenant() {
        Document document = document("'namespace': 'shop', 'x-tenant': 5");

        assertThat(document.text()).contains("\"secrets\":", "upgrade-this-node-to-document-format-4");
        assertThat(Document.parse(document.text())).isEqualTo(document);
        assertThat(document.deployment())
                .isEqualTo(document("'namespace': 'shop'").deployment());
    }

    @Test
    void a_document_that_earlier_releases_understand_has_no_mark() {
        Document guarded = Document.parse(document("'setup': {'nonRoot': true}").text());
        for (Document plain : List.of(document("'secrets': ['own']"), guarded.with("setup", null))) {
            assertThat(plain.text()).doesNotContain(MARK);
        }
    }

    @Test
    void the_mark_of_a_later_release_stays_a_secret_that_is_missing() {
        String later = MARK.replace('2', '5');
        assertThat(document("'secrets': ['%s']".formatted(later)).deployment().secrets())
                .extracting("name")
                .containsExactly(later);
    }
}
