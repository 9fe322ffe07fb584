/// Kubernetes clients and the genuine API server, for tests and benchmarks.
package network.mycelium.testkit.kubernetes;
