/// Keeps the hooks, services and JVM-wide settings of foreign bundles away from the core and its components.
package network.mycelium.launcher.isolation;
