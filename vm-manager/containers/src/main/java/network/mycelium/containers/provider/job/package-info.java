/// Jobs: deployments that run to completion. Their runs are recorded in the Raft store. `CronSchedule`, `JobPlanner`
/// and the records are pure.
package network.mycelium.containers.provider.job;
