package network.mycelium.bnd;

import static org.assertj.core.api.Assertions.assertThat;

import aQute.bnd.osgi.Builder;
import aQute.bnd.osgi.Constants;
import aQute.bnd.osgi.EmbeddedResource;
import aQute.bnd.osgi.Jar;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

class ComponentDescriptionsTest {
    private final Builder builder = new Builder();
    private final Jar jar = new Jar("weather");

    @AfterEach
    void close() throws Exception {
        builder.close();
    }

    private void describe(String name, String version) {
        jar.putResource("OSGI-INF/" + name + ".xml", new EmbeddedResource("""
                <?xml version="1.0" encoding="UTF-8"?>
                <scr:component xmlns:scr="http://www.osgi.org/xmlns/scr/v%s" name="%s"/>
                """.formatted(version, name), 0));
    }

    /// @return the header afterwards
    private String analyze(String header) throws Exception {
        builder.setJar(jar);
        builder.setProperty(Constants.SERVICE_COMPONENT, header);
        new ComponentDescriptions().analyzeJar(builder);
        return builder.getProperty(Constants.SERVICE_COMPONENT);
    }

    private List<Element> components() throws Exception {
        NodeList all = DocumentBuilderFactory.newDefaultNSInstance()
                .newDocumentBuilder()
                .parse(jar.getResource(ComponentDescriptions.DOCUMENT).openInputStream())
                .getElementsByTagNameNS("*", "component");
        return IntStream.range(0, all.getLength())
                .mapToObj(i -> (Element) all.item(i))
                .toList();
    }

    @Test
    void descriptions_become_one_document_and_keep_their_order_and_versions() throws Exception {
        describe("rain", "1.4.0");
        describe("wind", "1.5.0");

        assertThat(analyze("OSGI-INF/wind.xml,OSGI-INF/rain.xml")).isEqualTo(ComponentDescriptions.DOCUMENT);

        assertThat(jar.getResources()).containsOnlyKeys(ComponentDescriptions.DOCUMENT);
        assertThat(components())
                .extracting(one -> one.getAttribute("name") + " " + one.getNamespaceURI())
                .containsExactly(
                        "wind http://www.osgi.org/xmlns/scr/v1.5.0", "rain http://www.osgi.org/xmlns/scr/v1.4.0");
    }

    @Test
    void a_pattern_in_the_header_leaves_all_as_it_is() throws Exception {
        describe("rain", "1.4.0");

        assertThat(analyze("OSGI-INF/*.xml")).isEqualTo("OSGI-INF/*.xml");
        assertThat(jar.getResources()).containsOnlyKeys("OSGI-INF/rain.xml");
    }

    @Test
    void a_bundle_without_components_gets_no_document() throws Exception {
        assertThat(analyze("")).isEmpty();
        assertThat(jar.getResources()).isEmpty();
    }
}
