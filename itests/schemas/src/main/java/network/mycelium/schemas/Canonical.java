package network.mycelium.schemas;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import java.util.Arrays;
import java.util.Collection;

/// Whether bytes are the one form of a document, as protobuf-java sees it.
public final class Canonical {
    private Canonical() {}

    /// @return whether protobuf-java knows all fields and writes the same bytes
    public static boolean is(Descriptor type, byte[] bytes) {
        try {
            DynamicMessage message = DynamicMessage.parseFrom(type, bytes);
            return isKnown(message) && Arrays.equals(message.toByteArray(), bytes);
        } catch (InvalidProtocolBufferException e) {
            return false;
        }
    }

    private static boolean isKnown(Message message) {
        return message.getUnknownFields().asMap().isEmpty()
                && message.getAllFields().values().stream()
                        .flatMap(value ->
                                value instanceof Collection<?> all ? all.stream() : java.util.stream.Stream.of(value))
                        .allMatch(value -> !(value instanceof Message inner) || isKnown(inner));
    }
}
