/// The node home: its lock, its format, and its restore from a backup.
package network.mycelium.launcher.home;
