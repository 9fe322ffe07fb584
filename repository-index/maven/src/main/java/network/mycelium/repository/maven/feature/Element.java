package network.mycelium.repository.maven.feature;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.repository.maven.feature.Feature.Position;

/// An element of a features file, whether that is XML or JSON.
record Element(
        String name, Position position, Map<String, String> attributes, StringBuilder content, List<Element> children) {

    Element(String name, Position position) {
        this(name, position, new LinkedHashMap<>(), new StringBuilder(), new ArrayList<>());
    }

    String text() {
        return content.toString().strip();
    }

    /// Empty if there is none.
    String attribute(String key) {
        return attributes.getOrDefault(key, "").strip();
    }

    List<Element> children(String childName) {
        return children.stream().filter(child -> child.name.equals(childName)).toList();
    }
}
