package network.mycelium.component.document;

/// A value of a YAML or JSON file as it was written. Immutable.
///
/// @param line from 1; for the value of a field, the line of the field's name
/// @param tag such as `!reset`; empty if there is none
/// @param plain whether it is a scalar without quotes, which a format may read as a number, a boolean or null
/// @param value the text of a scalar, a `List<SourceNode>`, or a `Map<String, SourceNode>` in the order of the file
public record SourceNode(int line, String tag, boolean plain, Object value) {}
