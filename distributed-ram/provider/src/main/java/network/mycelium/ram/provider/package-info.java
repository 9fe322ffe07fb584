/// The component `ram`: guests that fail over when their node dies.
///
/// `memory` finds, packs and changes pages. `session` has the two sides of a guest and its copy, over streams; what
/// they
/// decide is in [network.mycelium.ram.core].
package network.mycelium.ram.provider;
