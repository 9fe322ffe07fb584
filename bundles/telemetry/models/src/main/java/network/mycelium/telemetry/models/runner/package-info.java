/// Obtains ONNX Runtime, and runs jobs in worker processes.
package network.mycelium.telemetry.models.runner;
