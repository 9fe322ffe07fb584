/// The verbs of the API, independent of HTTP.
package network.mycelium.kubernetes.core.api;
