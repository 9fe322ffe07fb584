package network.mycelium.repository.maven.feature;

import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParserFactory;
import network.mycelium.node.text.TextFile;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryException.Kind;
import network.mycelium.repository.maven.feature.Feature.Position;
import org.xml.sax.Attributes;
import org.xml.sax.InputSource;
import org.xml.sax.Locator;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;

/// Reads a features file in XML or JSON into [Element]s with their lines.
final class Elements {
    private static final int MAX_BYTES = 16 << 20;
    private static final int MAX_DEPTH = 16;
    private static final Pattern JSON_LINE = Pattern.compile(" at line (\\d+) column.*", Pattern.DOTALL);

    private Elements() {}

    static Element read(Path file, String origin) throws RepositoryException {
        try {
            byte[] bytes = TextFile.bytes(file, MAX_BYTES);
            byte[] utf8 = TextFile.toUtf8(bytes);
            if (new String(utf8, StandardCharsets.UTF_8).stripLeading().startsWith("{")) {
                return json(TextFile.decode(bytes, origin), origin);
            }
            var source = new InputSource(new ByteArrayInputStream(utf8));
            // An editor that saves UTF-16 or a byte order mark leaves the declared encoding as it was.
            if (bytes.length > 0 && bytes[0] < 0) {
                source.setEncoding("UTF-8");
            }
            return xml(source, origin);
        } catch (SAXParseException e) {
            throw invalid(new Position(origin, Math.max(1, e.getLineNumber())), e.getMessage());
        } catch (IOException | SAXException | ParserConfigurationException e) {
            throw new RepositoryException(
                    Kind.INVALID, "The features file %s cannot be read: %s".formatted(origin, e.getMessage()), e);
        }
    }

    static RepositoryException invalid(Position position, String why) {
        return new RepositoryException(
                Kind.INVALID,
                "The features file %s is not valid at line %d: %s."
                        .formatted(position.origin(), position.line(), why.replaceFirst("\\.$", "")));
    }

    private static Element xml(InputSource source, String origin)
            throws IOException, SAXException, ParserConfigurationException {
        var factory = SAXParserFactory.newDefaultNSInstance();
        factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
        var handler = new TreeHandler(origin);
        factory.newSAXParser().parse(source, handler);
        return handler.open.getLast().children().getFirst();
    }

    private static final class TreeHandler extends DefaultHandler {
        private final String origin;
        private final Deque<Element> open = new ArrayDeque<>();
        private Locator locator;

        TreeHandler(String origin) {
            this.origin = origin;
            open.push(new Element("", new Position(origin, 1)));
        }

        @Override
        public void setDocumentLocator(Locator documentLocator) {
            locator = documentLocator;
        }

        @Override
        public void startElement(String uri, String name, String qualifiedName, Attributes attributes) {
            var element = new Element(name, new Position(origin, locator.getLineNumber()));
            for (int i = 0; i < attributes.getLength(); i++) {
                if (attributes.getURI(i).isEmpty()) {
                    element.attributes().put(attributes.getLocalName(i), attributes.getValue(i));
                }
            }
            open.getFirst().children().add(element);
            open.push(element);
        }

        @Override
        public void characters(char[] text, int start, int length) {
            open.getFirst().content().append(text, start, length);
        }

        @Override
        public void endElement(String uri, String name, String qualifiedName) {
            open.pop();
        }
    }

    private static Element json(String text, String origin) throws RepositoryException {
        var reader = new JsonReader(new StringReader(text));
        reader.setNestingLimit(MAX_DEPTH);
        try {
            Element root = value(reader, "features", "", origin);
            if (reader.peek() != JsonToken.END_DOCUMENT) {
                throw invalid(position(reader, origin), "text follows the features");
            }
            return root;
        } catch (IOException | IllegalStateException e) {
            String why = JSON_LINE.matcher(e.getMessage()).replaceFirst("");
            throw invalid(position(reader, origin), why.startsWith("Use JsonReader") ? "malformed JSON" : why);
        }
    }

    private static Position position(JsonReader reader, String origin) {
        Matcher line = JSON_LINE.matcher(reader.toString());
        return new Position(origin, line.find() ? Integer.parseInt(line.group(1)) : 1);
    }

    /// Karaf writes the children of an element as arrays, and its attributes and text as scalars.
    private static Element value(JsonReader reader, String name, String parent, String origin) throws IOException {
        JsonToken token = reader.peek();
        var element = new Element(name, position(reader, origin));
        if (token != JsonToken.BEGIN_OBJECT) {
            element.content().append(reader.nextString());
            return element;
        }
        boolean isReference = name.equals("feature") && !parent.equals("features");
        reader.beginObject();
        while (reader.hasNext()) {
            String key = reader.nextName()
                    .replace("startLevel", "start-level")
                    .replace("resourceRepository", "resource-repository");
            switch (reader.peek()) {
                case NULL -> reader.nextNull();
                case BEGIN_OBJECT -> element.children().add(value(reader, key, name, origin));
                case BEGIN_ARRAY -> {
                    reader.beginArray();
                    while (reader.hasNext()) {
                        element.children().add(value(reader, key, name, origin));
                    }
                    reader.endArray();
                }
                default -> {
                    String scalar = reader.peek() == JsonToken.BOOLEAN
                            ? String.valueOf(reader.nextBoolean())
                            : reader.nextString();
                    if (key.matches("location|value") || (isReference && key.equals("name"))) {
                        element.content().append(scalar);
                    } else if (!key.matches(
                            "details|namespace|blacklisted|overriden|originalLocation|id|repositoryUrl")) {
                        element.attributes().put(key, scalar);
                    }
                }
            }
        }
        reader.endObject();
        return element;
    }
}
