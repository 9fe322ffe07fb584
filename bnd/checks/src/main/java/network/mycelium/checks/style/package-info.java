/// The style check of the build. Each violation is reported with file, line, rule and fix. `exceptions.txt` lists the
/// exceptions with their reasons.
package network.mycelium.checks.style;
