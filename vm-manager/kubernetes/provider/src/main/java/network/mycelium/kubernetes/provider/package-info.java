/// The component `kubernetes`.
package network.mycelium.kubernetes.provider;
