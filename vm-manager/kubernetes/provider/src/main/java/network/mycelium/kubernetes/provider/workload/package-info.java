/// Runs the workload controller on the elected operator node, over the services of the component `containers`.
package network.mycelium.kubernetes.provider.workload;
