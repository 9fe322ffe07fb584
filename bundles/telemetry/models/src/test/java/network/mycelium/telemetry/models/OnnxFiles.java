package network.mycelium.telemetry.models;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import network.mycelium.wire.ProtoWriter;

/// Writes small ONNX models. The field numbers are those of `onnx.proto`.
public final class OnnxFiles {
    public static final int FLOAT = 1;
    public static final int INT64 = 7;
    public static final int STRING = 8;
    public static final int BOOL = 9;

    private OnnxFiles() {}

    /// Returns its input `x` of one dimension as `y`.
    public static byte[] identity(int type) {
        return model(graph(node("Identity", "y", "x"))
                .message(11, value("x", type, -1))
                .message(12, value("y", type, -1)));
    }

    /// Multiplies rows of two numbers.
    public static byte[] scale(float factor) {
        byte[] raw = ByteBuffer.allocate(4)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putFloat(factor)
                .array();
        return binary("Mul", tensor().bytes(9, raw));
    }

    /// As [#scale], with the factor in another file.
    public static byte[] external(String location) {
        return binary("Mul", externalTensor(location));
    }

    /// Has the tensor of [#external] in an attribute of a node in a branch.
    public static byte[] externalInBranch(String location) {
        ProtoWriter constant = node("Constant", "c")
                .message(5, new ProtoWriter().text(1, "value").message(5, externalTensor(location)));
        return model(graph(node("If", "y", "x").message(5, subgraph("then_branch", graph(constant)))));
    }

    /// Converts texts to lower case, for which the runtime asks the C library for a locale.
    public static byte[] lowerCase(String locale) {
        return model(graph(node("StringNormalizer", "y", "x")
                        .message(5, text("case_change_action", "LOWER"))
                        .message(5, text("locale", locale)))
                .message(11, value("x", STRING, -1))
                .message(12, value("y", STRING, -1)));
    }

    private static ProtoWriter text(String attribute, String value) {
        return new ProtoWriter().text(1, attribute).text(4, value).varint(20, 3);
    }

    /// Uses an operator that does not exist.
    public static byte[] unknownOperator() {
        return binary("Levitate", tensor().bytes(9, new byte[4]));
    }

    /// Allocates and returns as many zeros as its input says.
    public static byte[] zeros() {
        return model(graph(node("ConstantOfShape", "y", "x"))
                .message(11, value("x", INT64, 1))
                .message(12, value("y", FLOAT, -1)));
    }

    /// Looks its input up in a table of zeros, which the runtime creates when it loads the model.
    public static byte[] table(long length) {
        ProtoWriter shape = new ProtoWriter()
                .varint(1, 1)
                .varint(2, INT64)
                .varint(7, length)
                .text(8, "shape");
        return model(graph(node("ConstantOfShape", "table", "shape"))
                .message(1, node("Gather", "y", "table", "x"))
                .message(5, shape)
                .message(11, value("x", INT64, -1))
                .message(12, value("y", FLOAT, -1)));
    }

    /// Loops as often as its input says.
    public static byte[] loop() {
        ProtoWriter body = graph(node("Identity", "again", "condition"))
                .message(1, node("Identity", "next", "state"))
                .message(11, value("i", INT64))
                .message(11, value("condition", BOOL))
                .message(11, value("state", INT64))
                .message(12, value("again", BOOL))
                .message(12, value("next", INT64));
        return model(graph(node("Loop", "y", "x", "", "x").message(5, subgraph("body", body)))
                .message(11, value("x", INT64))
                .message(12, value("y", INT64)));
    }

    private static ProtoWriter subgraph(String attribute, ProtoWriter graph) {
        return new ProtoWriter().text(1, attribute).message(6, graph).varint(20, 5);
    }

    private static ProtoWriter tensor() {
        return new ProtoWriter().varint(1, 1).varint(2, FLOAT).text(8, "factor");
    }

    private static ProtoWriter externalTensor(String location) {
        return tensor().message(13, new ProtoWriter().text(1, "location").text(2, location))
                .varint(14, 1);
    }

    private static byte[] binary(String operator, ProtoWriter factor) {
        return model(graph(node(operator, "y", "x", "factor"))
                .message(5, factor)
                .message(11, value("x", FLOAT, -1, 2))
                .message(12, value("y", FLOAT, -1, 2)));
    }

    private static ProtoWriter node(String operator, String output, String... inputs) {
        var node = new ProtoWriter();
        for (String input : inputs) {
            node.text(1, input);
        }
        return node.text(2, output).text(4, operator);
    }

    private static ProtoWriter graph(ProtoWriter node) {
        return new ProtoWriter().message(1, node).text(2, "graph");
    }

    private static ProtoWriter value(String name, int type, long... dimensions) {
        var shape = new ProtoWriter();
        for (long length : dimensions) {
            shape.message(1, length < 0 ? new ProtoWriter().text(2, "n") : new ProtoWriter().varint(1, length));
        }
        ProtoWriter tensor = new ProtoWriter().varint(1, type).message(2, shape);
        return new ProtoWriter().text(1, name).message(2, new ProtoWriter().message(1, tensor));
    }

    private static byte[] model(ProtoWriter graph) {
        return new ProtoWriter()
                .varint(1, 8)
                .message(7, graph)
                .message(8, new ProtoWriter().varint(2, 17))
                .toBytes();
    }
}
