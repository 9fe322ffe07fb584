/// The worker process, which alone loads ONNX Runtime and parses models and inputs.
package network.mycelium.telemetry.models.worker;
