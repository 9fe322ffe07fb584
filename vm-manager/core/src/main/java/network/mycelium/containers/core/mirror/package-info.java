/// The protocol of replicated volumes, without threads, clocks or I/O of its own. A [VolumeWriter] mirrors writes to
/// each [Copy] that the [VolumeRecord] names. See docs/protocols/volumes.md.
package network.mycelium.containers.core.mirror;
