package network.mycelium.component.director.file;

import static java.util.regex.Matcher.quoteReplacement;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mycelium.support.json.FieldPaths;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.parser.Parser;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/// Reads a YAML document into the values that JSON has, and records where they are. A plain scalar is a number or a
/// boolean only if JSON spells it the same way, so `no`, `007` and `1.2.3` stay text.
///
/// It uses the parser's events: the library's composer limits neither the depth nor the expanded size of aliases.
final class YamlSource {
    private static final int MAX_DEPTH = 32;
    private static final String MERGE = "<<";
    private static final String STRING_TAG = "tag:yaml.org,2002:str";
    private static final Pattern INTEGER = Pattern.compile("0|-?[1-9][0-9]{0,17}");
    private static final Pattern FRACTION = Pattern.compile("-?(0|[1-9][0-9]{0,17})\\.[0-9]{1,18}");

    /// A blank line, or a line without its indentation.
    private static final Pattern AFTER_INDENT = Pattern.compile("(?md)^[ \\t]++$|[^ \\t\\n].*+");

    /// A scalar without quotes, if the places are verbatim.
    record Plain(String text) {
        @Override
        public String toString() {
            return text;
        }
    }

    private record Anchored(String path, Object value) {}

    private final Parser parser;
    private final Places places;
    private final Map<String, Anchored> anchors = new HashMap<>();
    /// By code point.
    private final BitSet inScalars = new BitSet();

    private YamlSource(String text, Places places) {
        // With a smaller buffer the library copies a long scalar once for each refill.
        LoadSettings settings = LoadSettings.builder()
                .setBufferSize(text.length() + 1)
                .setCodePointLimit(StateFile.MAX_SIZE)
                .build();
        this.parser = new ParserImpl(settings, new StreamReader(settings, text));
        this.places = places;
    }

    /// @throws IllegalArgumentException with the line, if the text is invalid
    static Object read(String text, Places places) {
        try {
            return new YamlSource(withoutSeparatingTabs(text, places.isVerbatim()), places).document();
        } catch (MarkedYamlEngineException e) {
            // Its own message quotes the line, which may have a secret.
            String where = e.getProblemMark()
                    .map(mark -> " at line %d, column %d".formatted(mark.getLine() + 1, mark.getColumn() + 1))
                    .orElse("");
            String within = e.getContextMark()
                    .map(mark -> " (%s from line %d)".formatted(e.getContext(), mark.getLine() + 1))
                    .orElse("");
            throw new IllegalArgumentException("Invalid YAML%s: %s%s".formatted(where, e.getProblem(), within), e);
        } catch (ReaderException e) {
            long line = text.substring(0, text.indexOf(e.getCodePoint()) + 1)
                    .lines()
                    .count();
            throw new IllegalArgumentException(
                    "Invalid YAML at line %d: the character U+%04X is not allowed.".formatted(line, e.getCodePoint()),
                    e);
        } catch (YamlEngineException e) {
            throw new IllegalArgumentException("Invalid YAML: " + e.getMessage(), e);
        }
    }

    /// YAML allows tabs between tokens and at the end of a line, but the library refuses most of them. They become
    /// spaces here. A first pass finds the scalars, whose tabs are content.
    private static String withoutSeparatingTabs(String text, boolean verbatim) {
        String spaced = text.indexOf('\t') < 0
                ? text
                : AFTER_INDENT
                        .matcher(text)
                        .replaceAll(line -> quoteReplacement(line.group().replace('\t', ' ')));
        if (spaced.equals(text)) {
            return text;
        }
        var first = new YamlSource(spaced, new Places(verbatim));
        first.document();
        var result = new StringBuilder(spaced);
        for (int at = 0, index = 0; at < text.length(); at = text.offsetByCodePoints(at, 1), index++) {
            if (first.inScalars.get(index)) {
                result.setCharAt(at, text.charAt(at));
            }
        }
        return result.toString();
    }

    /// Empty documents, as a final `---` makes one, are skipped.
    private Object document() {
        Object document = null;
        while (parser.hasNext()) {
            Event event = parser.next();
            if (!(event instanceof NodeEvent node)
                    || (node instanceof ScalarEvent scalar && scalar.getValue().isEmpty())) {
                continue;
            }
            if (document != null) {
                throw invalid(node, "", "a second document starts; put it into a file of its own");
            }
            document = value(node, "", 0);
        }
        return document;
    }

    private Object value(NodeEvent event, String path, int depth) {
        if (event instanceof AliasEvent alias) {
            Anchored anchored = anchors.get(alias.getAlias().getValue());
            if (anchored == null) {
                throw invalid(event, path, "no anchor &%s ends before this alias".formatted(alias.getAlias()));
            }
            return copy(anchored.value(), anchored.path(), path, depth);
        }
        enter(path, line(event), event instanceof ScalarEvent scalar ? scalar.getValue() : "", depth);
        Object value = event instanceof ScalarEvent scalar
                ? scalar(scalar, path)
                : collection((CollectionStartEvent) event, path, depth);
        event.getAnchor().ifPresent(anchor -> anchors.put(anchor.getValue(), new Anchored(path, value)));
        return value;
    }

    private void enter(String path, int line, String text, int depth) {
        if (depth > MAX_DEPTH) {
            throw new IllegalArgumentException(
                    "Invalid YAML at line %d: it is nested deeper than %d levels.".formatted(line, MAX_DEPTH));
        }
        places.add(path, line, text.length());
    }

    private Object scalar(ScalarEvent event, String path) {
        String text = event.getValue();
        inScalars.set(
                event.getStartMark().orElseThrow().getIndex(),
                event.getEndMark().orElseThrow().getIndex());
        tagged(event, path, event.getTag().filter(tag -> !tag.equals(STRING_TAG)));
        if (!event.isPlain() || event.getTag().isPresent()) {
            return text;
        }
        if (places.isVerbatim()) {
            return new Plain(text);
        }
        if (FRACTION.matcher(text).matches()) {
            places.literal(path, text);
            return Double.valueOf(text);
        }
        return switch (text) {
            case "", "~", "null" -> null;
            case "true", "false" -> Boolean.valueOf(text);
            default -> INTEGER.matcher(text).matches() ? Long.valueOf(text) : text;
        };
    }

    private void tagged(Event event, String path, Optional<String> tag) {
        if (tag.isPresent() && places.isVerbatim()) {
            places.tag(path, tag.get());
        } else if (tag.isPresent()) {
            throw invalid(
                    event, path, "the tag %s is not supported; remove it or quote the value".formatted(tag.get()));
        }
    }

    private Object collection(CollectionStartEvent start, String path, int depth) {
        tagged(start, path, start.getTag());
        if (start instanceof MappingStartEvent) {
            return mapping(path, depth);
        }
        List<Object> list = new ArrayList<>();
        while (parser.next() instanceof NodeEvent item) {
            list.add(value(item, FieldPaths.item(path, list.size()), depth + 1));
        }
        return list;
    }

    private Map<String, Object> mapping(String path, int depth) {
        Map<String, Object> map = new LinkedHashMap<>();
        Event merge = null;
        while (parser.next() instanceof NodeEvent event) {
            if (!(event instanceof ScalarEvent key)) {
                throw invalid(event, path, "a key must be text");
            }
            String inner = FieldPaths.field(path, key.getValue());
            if (map.containsKey(key.getValue())) {
                throw invalid(key, inner, "this key is given twice");
            }
            map.put(key.getValue(), value((NodeEvent) parser.next(), inner, depth + 1));
            places.named(inner, line(key));
            merge = key.isPlain() && key.getValue().equals(MERGE) ? key : merge;
        }
        if (merge != null) {
            merge(map, merge, path, depth);
        }
        return map;
    }

    /// `<<: *defaults`: the mapping's own keys win, then those of the earlier source.
    private void merge(Map<String, Object> map, Event key, String path, int depth) {
        String from = FieldPaths.field(path, MERGE);
        Object merged = map.remove(MERGE);
        List<?> sources = merged instanceof List<?> list ? list : Collections.singletonList(merged);
        for (int i = 0; i < sources.size(); i++) {
            if (!(sources.get(i) instanceof Map<?, ?> fields)) {
                throw invalid(key, from, "expected a mapping or a list of mappings");
            }
            copyFields(fields, merged instanceof List ? FieldPaths.item(from, i) : from, map, path, depth);
        }
    }

    private Object copy(Object value, String from, String to, int depth) {
        enter(to, places.line(from), value instanceof String || value instanceof Plain ? value.toString() : "", depth);
        places.tag(from).ifPresent(tag -> places.tag(to, tag));
        switch (value) {
            case Map<?, ?> map -> {
                Map<String, Object> fields = new LinkedHashMap<>();
                copyFields(map, from, fields, to, depth);
                return fields;
            }
            case List<?> list -> {
                List<Object> items = new ArrayList<>();
                for (int i = 0; i < list.size(); i++) {
                    items.add(copy(list.get(i), FieldPaths.item(from, i), FieldPaths.item(to, i), depth + 1));
                }
                return items;
            }
            case Double _ -> places.literal(to, (String) places.asWritten(from, value));
            case null, default -> {}
        }
        return value;
    }

    private void copyFields(Map<?, ?> source, String from, Map<String, Object> target, String to, int depth) {
        source.forEach((key, value) -> {
            String name = key.toString();
            if (!target.containsKey(name)) {
                target.put(name, copy(value, FieldPaths.field(from, name), FieldPaths.field(to, name), depth + 1));
            }
        });
    }

    private static int line(Event event) {
        return event.getStartMark().map(Mark::getLine).orElse(0) + 1;
    }

    private static IllegalArgumentException invalid(Event event, String path, String problem) {
        return new IllegalArgumentException(
                "Invalid YAML at line %d%s: %s.".formatted(line(event), path.isEmpty() ? "" : ", " + path, problem));
    }
}
