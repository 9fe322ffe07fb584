/// Deltas between jars. A small change alters all later bytes of a compressed entry, so changed entries are compared
/// in their inflated form, and compressed again when the delta is applied. The format is in docs/formats.md.
package network.mycelium.repository.delta.jar;
