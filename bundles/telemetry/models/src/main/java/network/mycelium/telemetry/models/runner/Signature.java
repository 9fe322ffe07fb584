package network.mycelium.telemetry.models.runner;

import java.util.List;

/// The inputs and outputs of a model, each such as `X: float32[?,3]`.
public record Signature(List<String> inputs, List<String> outputs) {}
