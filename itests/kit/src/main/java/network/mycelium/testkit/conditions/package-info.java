/// The slow CPUs, disks and links of users' hosts, for tests with real nodes.
package network.mycelium.testkit.conditions;
