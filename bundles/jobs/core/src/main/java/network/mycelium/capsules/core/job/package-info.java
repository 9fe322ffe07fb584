/// The state machine of jobs: their order, their capacity, and the agreement of their runners.
package network.mycelium.capsules.core.job;
