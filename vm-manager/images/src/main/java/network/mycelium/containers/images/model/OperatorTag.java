package network.mycelium.containers.images.model;

/// What a tag means on an operator's node.
///
/// @param operator the node, for people
/// @param imported whether it was imported or pushed there; otherwise it is a cached answer of the registry
public record OperatorTag(String operator, Descriptor image, boolean imported) {}
