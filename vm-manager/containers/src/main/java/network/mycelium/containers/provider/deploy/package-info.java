/// Changes deployments: the checks before a directive is signed, and the waits after it.
package network.mycelium.containers.provider.deploy;
