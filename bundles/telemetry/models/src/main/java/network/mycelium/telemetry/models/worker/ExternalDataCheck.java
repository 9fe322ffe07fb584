package network.mycelium.telemetry.models.worker;

import network.mycelium.wire.ProtoReader;

/// Refuses a model that is not a complete ONNX file. A tensor can name a file as its content, which the runtime would
/// read from the host. The field numbers are those of `onnx.proto`.
final class ExternalDataCheck {
    /// As in Protobuf's libraries.
    private static final int MAX_DEPTH = 100;

    private static final int MODEL_GRAPH = 7;
    private static final int TENSOR_EXTERNAL_DATA = 13;
    private static final int TENSOR_DATA_LOCATION = 14;

    /// The messages that can lead to a tensor.
    private enum Message {
        MODEL,
        TRAINING,
        FUNCTION,
        GRAPH,
        NODE,
        ATTRIBUTE,
        SPARSE_TENSOR,
        TENSOR,
        OTHER;

        Message child(int field) {
            return switch (this) {
                case MODEL -> field == MODEL_GRAPH ? GRAPH : field == 20 ? TRAINING : field == 25 ? FUNCTION : OTHER;
                case TRAINING -> field == 1 || field == 2 ? GRAPH : OTHER;
                case FUNCTION -> field == 7 ? NODE : field == 11 ? ATTRIBUTE : OTHER;
                case GRAPH -> field == 1 ? NODE : field == 5 ? TENSOR : field == 15 ? SPARSE_TENSOR : OTHER;
                case NODE -> field == 5 ? ATTRIBUTE : OTHER;
                case ATTRIBUTE ->
                    switch (field) {
                        case 5, 10 -> TENSOR;
                        case 6, 11 -> GRAPH;
                        case 22, 23 -> SPARSE_TENSOR;
                        default -> OTHER;
                    };
                case SPARSE_TENSOR -> field == 1 || field == 2 ? TENSOR : OTHER;
                case TENSOR, OTHER -> OTHER;
            };
        }
    }

    private ExternalDataCheck() {}

    static void check(byte[] model) throws InvalidDataException {
        try {
            visit(Message.MODEL, new ProtoReader(model), 0);
        } catch (IllegalArgumentException e) {
            throw new InvalidDataException(
                    "The file is damaged, or is not an ONNX model. Export or copy it again. Cause: %s."
                            .formatted(e.getMessage()),
                    e);
        }
    }

    private static void visit(Message message, ProtoReader in, int depth) throws InvalidDataException {
        if (depth > MAX_DEPTH) {
            throw new IllegalArgumentException("Its graphs are nested too deeply");
        }
        for (int field = in.next(); field != 0; field = in.next()) {
            if (message == Message.TENSOR
                    && (field == TENSOR_EXTERNAL_DATA || (field == TENSOR_DATA_LOCATION && in.varint() != 0))) {
                throw new InvalidDataException("The model keeps tensors in other files (external data). Save it as"
                        + " one file, in Python with onnx.save(onnx.load(\"model.onnx\"), \"whole.onnx\").");
            }
            Message child = message.child(field);
            if (child != Message.OTHER) {
                visit(child, in.message(), depth + 1);
            }
        }
    }
}
