/// Decides whether a deployment may be signed, and whether its replicas may start: by dependencies and quotas.
package network.mycelium.containers.provider.admission;
