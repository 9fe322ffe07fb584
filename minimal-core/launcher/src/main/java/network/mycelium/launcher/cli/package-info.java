/// The command line of the launcher, and how a launch fails.
package network.mycelium.launcher.cli;
