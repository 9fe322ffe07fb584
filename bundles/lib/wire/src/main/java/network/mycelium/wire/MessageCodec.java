package network.mycelium.wire;

import java.util.function.Function;

/// The encoding and the size limit of one direction of a [RequestResponse] protocol.
///
/// @param maxBytes the size limit of an encoded message, without its length prefix
/// @param decoder throws an IllegalArgumentException for an invalid message
public record MessageCodec<T>(int maxBytes, Function<T, byte[]> encoder, Function<byte[], T> decoder) {}
