/// What is in effect in a network, as the store reports it: statements, members, alarms, quota usage and limits.
package network.mycelium.identity.core.state;
