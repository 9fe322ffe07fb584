/// Logs, exec, attach and port forwarding, over the API of the component `containers`.
package network.mycelium.kubernetes.provider.stream;
