package network.mycelium.component.director.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import network.mycelium.component.document.DocumentReader;
import network.mycelium.component.document.SourceNode;
import org.junit.jupiter.api.Test;

class FileDocumentReaderTest {
    private final DocumentReader reader = new FileDocumentReader();

    @Test
    void yaml_and_commented_json_give_the_same_values() {
        var expected = Map.of("name", "web", "ports", List.of(80L, "53/udp"));
        assertThat(reader.read("web.yaml", "# A site\nname: web\nports: [80, 53/udp]\n"))
                .isEqualTo(expected);
        assertThat(reader.read("web.json", "// A site\n{\"name\": \"web\", \"ports\": [80, \"53/udp\",],}"))
                .isEqualTo(expected);
    }

    @Test
    void a_tree_has_lines_tags_and_scalars_as_written() {
        SourceNode tree = new FileDocumentReader().tree("a.yaml", "a: &a !reset 0644\nb: '1.10'\nc: *a\n");

        assertThat(tree.value())
                .isEqualTo(Map.of(
                        "a", new SourceNode(1, "!reset", false, "0644"),
                        "b", new SourceNode(2, "", false, "1.10"),
                        "c", new SourceNode(3, "!reset", false, "0644")));
        assertThat(new FileDocumentReader().tree("a.yaml", "- 0644").value())
                .isEqualTo(List.of(new SourceNode(1, "", true, "0644")));
    }

    @Test
    void an_error_names_the_file_and_the_line() {
        assertThatThrownBy(() -> reader.read("web.yaml", "name: a\nname: b\n"))
                .hasMessageStartingWith("web.yaml: Invalid YAML at line 2");
    }
}
