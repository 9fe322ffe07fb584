/// Tenants: namespaces with a signed statement, their quotas and their restrictions.
package network.mycelium.containers.provider.namespace;
