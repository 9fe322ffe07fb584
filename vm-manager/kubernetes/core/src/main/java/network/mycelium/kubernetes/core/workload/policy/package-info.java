/// Reviews the writes of users.
package network.mycelium.kubernetes.core.workload.policy;
