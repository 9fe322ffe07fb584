/// `deploy --file` and `undeploy --file` for manifests, by the verbs of the API.
package network.mycelium.kubernetes.provider.manifest;
