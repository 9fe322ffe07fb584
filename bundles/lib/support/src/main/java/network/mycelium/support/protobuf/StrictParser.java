package network.mycelium.support.protobuf;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/// Parses a generated message from untrusted bytes. It rejects what protobuf-java would silently repair:
///
/// - a singular field that occurs twice, or two fields of one `oneof`
/// - a known field with the wrong wire type
/// - a tag, length or 32-bit number that does not fit into 32 bits
/// - a `bool` other than 0 or 1
///
/// These checks and the [limits][#limit] run before any message is allocated. Unknown fields are accepted and
/// discarded. Immutable and thread-safe.
///
/// @param <M> the generated class
public final class StrictParser<M extends Message> {
    /// The same as protobuf-java's limit.
    private static final int MAX_DEPTH = 100;

    private final Descriptor type;
    private final Parser<M> parser;
    private final Map<FieldDescriptor, Integer> limits;

    /// For example, `new StrictParser<>(Request.getDescriptor(), Request.parser())`.
    public StrictParser(Descriptor type, Parser<M> parser) {
        this(type, DiscardUnknownFieldsParser.wrap(parser), Map.of());
    }

    private StrictParser(Descriptor type, Parser<M> parser, Map<FieldDescriptor, Integer> limits) {
        this.type = type;
        this.parser = parser;
        this.limits = limits;
    }

    /// Returns a parser that also limits the length of a repeated field, at any depth.
    ///
    /// @param field the name of a repeated field of messages, strings or bytes in `message`
    public StrictParser<M> limit(Descriptor message, String field, int maxValues) {
        FieldDescriptor limited = message.findFieldByName(field);
        if (limited == null || !limited.isRepeated() || limited.isPackable()) {
            throw new IllegalArgumentException(
                    "%s.%s is not a repeated field of messages, strings or bytes".formatted(message.getName(), field));
        }
        Map<FieldDescriptor, Integer> all = new HashMap<>(limits);
        all.put(limited, maxValues);
        return new StrictParser<>(type, parser, all);
    }

    /// @throws IllegalArgumentException if the bytes are not a valid message
    public M parse(byte[] bytes) {
        try {
            check(type, CodedInputStream.newInstance(bytes), 0);
            return parser.parseFrom(bytes);
        } catch (IOException e) {
            throw new IllegalArgumentException("Invalid %s message: %s".formatted(type.getName(), e.getMessage()), e);
        }
    }

    private void check(Descriptor message, CodedInputStream in, int depth) throws IOException {
        if (depth > MAX_DEPTH) {
            throw new IOException("it is nested deeper than %d levels".formatted(MAX_DEPTH));
        }
        Map<Object, Integer> counts = new HashMap<>();
        while (!in.isAtEnd()) {
            int tag = unsigned32(in);
            int wireType = WireFormat.getTagWireType(tag);
            FieldDescriptor field = message.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            if (field != null) {
                checkOccurrence(field, wireType, counts);
            }
            if (wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                int outer = in.pushLimit(unsigned32(in));
                if (field != null && field.getJavaType() == JavaType.MESSAGE) {
                    check(field.getMessageType(), in, depth + 1);
                }
                in.skipRawBytes(in.getBytesUntilLimit());
                in.popLimit(outer);
            } else if (wireType == WireFormat.WIRETYPE_VARINT && field != null) {
                checkNumber(field, in.readRawVarint64());
            } else if (wireType == WireFormat.WIRETYPE_END_GROUP || !in.skipField(tag)) {
                throw new IOException("it ends a group that it did not start");
            }
        }
    }

    private void checkOccurrence(FieldDescriptor field, int wireType, Map<Object, Integer> counts) throws IOException {
        boolean packed = field.isPackable() && wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED;
        if (!packed && wireType != field.getLiteType().getWireType()) {
            throw new IOException("%s has the wrong wire type %d".formatted(field.getFullName(), wireType));
        }
        OneofDescriptor oneof = field.getRealContainingOneof();
        int limit = field.isRepeated() ? limits.getOrDefault(field, Integer.MAX_VALUE) : 1;
        if (counts.merge(oneof == null ? field : oneof, 1, Integer::sum) > limit) {
            throw new IOException("%s has too many values; the limit is %d"
                    .formatted(oneof == null ? field.getFullName() : oneof.getFullName(), limit));
        }
    }

    private static void checkNumber(FieldDescriptor field, long value) throws IOException {
        boolean narrow = field.getJavaType() == JavaType.INT || field.getJavaType() == JavaType.ENUM;
        // Writers extend a negative int to 64 bits.
        if (narrow && value != (int) value && value >>> Integer.SIZE != 0) {
            throw new IOException(field.getFullName() + " does not fit into 32 bits");
        }
        if (field.getJavaType() == JavaType.BOOLEAN && value != 0 && value != 1) {
            throw new IOException(field.getFullName() + " is neither 0 nor 1");
        }
    }

    private static int unsigned32(CodedInputStream in) throws IOException {
        long value = in.readRawVarint64();
        if (value >>> Integer.SIZE != 0) {
            throw new IOException("a tag or length does not fit into 32 bits");
        }
        return (int) value;
    }
}
