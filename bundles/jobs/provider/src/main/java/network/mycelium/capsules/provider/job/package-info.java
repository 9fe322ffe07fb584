/// The queue of jobs, the runner side of their protocol, and their commands.
package network.mycelium.capsules.provider.job;
