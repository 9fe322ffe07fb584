package network.mycelium.schemas;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/// Compares a hand-written reader and writer with protobuf-java: both take each other's bytes, and what protobuf-java
/// refuses the reader refuses.
///
/// @param <T> what the reader makes of a message
public final class Comparisons<T> {
    /// A reader of messages.
    ///
    /// @param <T> what it makes of them
    @FunctionalInterface
    public interface Reader<T> {
        /// @throws Exception an IOException or IllegalArgumentException if it is none
        T read(byte[] message) throws Exception;
    }

    /// A writer of messages.
    ///
    /// @param <T> what it writes
    @FunctionalInterface
    public interface Writer<T> {
        byte[] write(T value) throws Exception;
    }

    private static final int ROUNDS = 200;
    private static final int DAMAGES = 12;

    private final Descriptor type;
    private final Reader<T> reader;
    private final Writer<T> writer;
    private final Random random;

    private Comparisons(Descriptor type, Reader<T> reader, Writer<T> writer, Random random) {
        this.type = type;
        this.reader = reader;
        this.writer = writer;
        this.random = random;
    }

    /// @param messages that the reader takes
    /// @throws AssertionError naming the message on which they differ, in hex
    public static <T> void check(
            Descriptor type, RandomMessages messages, Random random, Reader<T> reader, Writer<T> writer)
            throws Exception {
        var comparison = new Comparisons<>(type, reader, writer, random);
        for (int round = 0; round < ROUNDS; round++) {
            DynamicMessage message = messages.next(type);
            byte[] bytes = message.toByteArray();
            comparison.sameAs(message, bytes);
            comparison.sameAs(message, withUnknown(message));
            comparison.damaged(bytes);
        }
    }

    private void sameAs(DynamicMessage message, byte[] bytes) throws Exception {
        T read;
        try {
            read = reader.read(bytes);
        } catch (IOException | IllegalArgumentException e) {
            throw new AssertionError("%s is refused: %s".formatted(shown(bytes), e.getMessage()), e);
        }
        byte[] written = writer.write(read);
        if (!known(DynamicMessage.parseFrom(type, written)).equals(known(message))) {
            throw new AssertionError("%s is read as what is written as %s"
                    .formatted(shown(bytes), HexFormat.of().formatHex(written)));
        }
    }

    private void damaged(byte[] bytes) throws Exception {
        for (int i = 0; i < DAMAGES && bytes.length > 0; i++) {
            byte[] other = Arrays.copyOf(bytes, i % 2 == 0 ? random.nextInt(bytes.length) : bytes.length);
            if (i % 2 == 1) {
                other[random.nextInt(other.length)] ^= (byte) (1 << random.nextInt(8));
            }
            T read;
            try {
                read = reader.read(other);
            } catch (IOException | IllegalArgumentException e) {
                continue;
            }
            try {
                DynamicMessage theirs = known(DynamicMessage.parseFrom(type, other));
                if (!known(DynamicMessage.parseFrom(type, writer.write(read))).equals(theirs)) {
                    throw new AssertionError(shown(other) + " is read as something else");
                }
            } catch (InvalidProtocolBufferException e) {
                throw new AssertionError("%s is taken, but %s".formatted(shown(other), e.getMessage()), e);
            }
        }
    }

    private String shown(byte[] bytes) {
        return "%s %s".formatted(type.getName(), HexFormat.of().formatHex(bytes));
    }

    private static byte[] withUnknown(DynamicMessage message) {
        var unknown = UnknownFieldSet.newBuilder()
                .mergeVarintField(1_000, 7)
                .mergeField(
                        1_001,
                        UnknownFieldSet.Field.newBuilder()
                                .addFixed32(1)
                                .addFixed64(2)
                                .build())
                .build();
        return message.toBuilder().setUnknownFields(unknown).build().toByteArray();
    }

    /// The fields that are set, except `optional` ones with their default value: those mean the same as absent ones.
    static Map<FieldDescriptor, Object> fields(Message message) {
        Map<FieldDescriptor, Object> fields = new LinkedHashMap<>(message.getAllFields());
        fields.entrySet()
                .removeIf(field -> field.getKey().toProto().getProto3Optional()
                        && field.getKey().getJavaType() != FieldDescriptor.JavaType.MESSAGE
                        && field.getValue().equals(field.getKey().getDefaultValue()));
        return fields;
    }

    /// Without unknown fields and without messages in which nothing is said: to leave one out says the same.
    private static DynamicMessage known(Message message) {
        var known = DynamicMessage.newBuilder(message.getDescriptorForType());
        fields(message).forEach((field, value) -> {
            if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
                known.setField(field, value);
            } else if (field.isRepeated()) {
                ((List<?>) value).forEach(each -> known.addRepeatedField(field, known((Message) each)));
            } else {
                DynamicMessage inner = known((Message) value);
                if (!inner.getAllFields().isEmpty()) {
                    known.setField(field, inner);
                }
            }
        });
        return known.build();
    }
}
