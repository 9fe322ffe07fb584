/// Daily hours and the capacity of an offer over time.
package network.mycelium.mycorrhiza.core.calendar;
