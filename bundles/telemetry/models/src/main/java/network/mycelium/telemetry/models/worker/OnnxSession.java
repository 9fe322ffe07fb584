package network.mycelium.telemetry.models.worker;

import ai.onnxruntime.NodeInfo;
import ai.onnxruntime.OnnxJavaType;
import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OnnxValue;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtLoggingLevel;
import ai.onnxruntime.OrtSession;
import ai.onnxruntime.SequenceInfo;
import ai.onnxruntime.TensorInfo;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A model that the runtime has loaded. It lives as long as its process.
final class OnnxSession {
    final List<TensorSpec> inputs = new ArrayList<>();
    final List<String> outputs = new ArrayList<>();
    private final OrtEnvironment environment;
    private final OrtSession session;

    OnnxSession(OrtEnvironment environment, byte[] model, int threads) throws InvalidDataException {
        this.environment = environment;
        ExternalDataCheck.check(model);
        try (var options = new OrtSession.SessionOptions()) {
            options.setSessionLogLevel(OrtLoggingLevel.ORT_LOGGING_LEVEL_FATAL);
            options.setIntraOpNumThreads(threads);
            // An idle worker holds no memory of its last run, and uses no CPU.
            options.setCPUArenaAllocator(false);
            options.addConfigEntry("session.intra_op.allow_spinning", "0");
            // The runtime would otherwise detect its own format, which the check above does not read.
            options.addConfigEntry("session.load_model_format", "ONNX");
            session = environment.createSession(model, options);
            for (NodeInfo input : session.getInputInfo().values()) {
                inputs.add(input(input));
            }
            for (NodeInfo output : session.getOutputInfo().values()) {
                outputs.add(describeOutput(output));
            }
        } catch (OrtException e) {
            throw new InvalidDataException(
                    "ONNX Runtime %s cannot load the model: %s".formatted(environment.getVersion(), reason(e)), e);
        }
    }

    private static TensorSpec input(NodeInfo input) throws InvalidDataException {
        String subject = "The input \"%s\"".formatted(input.getName());
        if (!(input.getInfo() instanceof TensorInfo info)) {
            throw new InvalidDataException(subject + " is not a tensor. Export the model with tensors as inputs.");
        }
        ElementType type = elementType(subject, info);
        if (!type.isInput()) {
            throw unsupported(subject, type.text());
        }
        return spec(input.getName(), type, info);
    }

    private static String describeOutput(NodeInfo output) throws InvalidDataException {
        String name = output.getName();
        return switch (output.getInfo()) {
            case TensorInfo info ->
                spec(name, elementType("The output \"%s\"".formatted(name), info), info)
                        .toString();
            case SequenceInfo info -> name + (info.isSequenceOfMaps() ? ": sequence of maps" : ": sequence");
            case null, default -> name;
        };
    }

    private static TensorSpec spec(String name, ElementType type, TensorInfo info) {
        return new TensorSpec(name, type, Arrays.stream(info.getShape()).boxed().toList());
    }

    static ElementType elementType(String subject, TensorInfo info) throws InvalidDataException {
        String name = info.onnxType.name().replace("ONNX_TENSOR_ELEMENT_DATA_TYPE_", "");
        return switch (name) {
            case "FLOAT" -> ElementType.FLOAT32;
            case "DOUBLE" -> ElementType.FLOAT64;
            default ->
                Arrays.stream(ElementType.values())
                        .filter(type -> type.name().equals(name))
                        .findFirst()
                        .orElseThrow(() -> unsupported(subject, name));
        };
    }

    private static InvalidDataException unsupported(String subject, String type) {
        return new InvalidDataException(
                "%s has the unsupported type %s. Export the model with float32 or int64.".formatted(subject, type));
    }

    /// @return the outputs as JSON; empty if they have more than `limit` bytes
    Optional<byte[]> run(String json, long limit) throws InvalidDataException {
        Map<String, OnnxTensor> tensors = new HashMap<>();
        try {
            for (var input : InputParser.parse(json, inputs).entrySet()) {
                tensors.put(input.getKey(), create(input.getValue()));
            }
            try (OrtSession.Result result = session.run(tensors)) {
                Map<String, OnnxValue> values = new LinkedHashMap<>();
                result.forEach(output -> values.put(output.getKey(), output.getValue()));
                return OutputWriter.write(values, limit);
            }
        } catch (OrtException e) {
            throw new InvalidDataException("The model failed on this input: " + reason(e), e);
        } finally {
            tensors.values().forEach(OnnxTensor::close);
        }
    }

    private OnnxTensor create(InputParser.Tensor tensor) throws OrtException {
        long[] shape = tensor.shape().stream().mapToLong(Long::longValue).toArray();
        if (tensor.type() == ElementType.STRING) {
            return OnnxTensor.createTensor(environment, tensor.strings().toArray(String[]::new), shape);
        }
        OnnxJavaType type = switch (tensor.type()) {
            case FLOAT32 -> OnnxJavaType.FLOAT;
            case FLOAT64 -> OnnxJavaType.DOUBLE;
            default -> OnnxJavaType.valueOf(tensor.type().name());
        };
        // The runtime accepts bytes for every type only in a direct buffer.
        ByteBuffer direct =
                ByteBuffer.allocateDirect(tensor.numbers().remaining()).order(ByteOrder.nativeOrder());
        return OnnxTensor.createTensor(environment, direct.put(tensor.numbers()).flip(), shape, type);
    }

    /// The runtime's message, without its error code and the paths of its source files.
    private static String reason(OrtException e) {
        return String.valueOf(e.getMessage())
                .replaceFirst("^Error code - \\w+ - message: ", "")
                .replaceAll("\\S+\\.(cc|h):\\d+ ([^()]*\\([^()]*\\)( const)? )?", "")
                .replaceAll("\\s+", " ")
                .strip();
    }
}
