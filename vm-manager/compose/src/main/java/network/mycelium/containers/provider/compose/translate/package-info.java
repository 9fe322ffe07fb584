/// Translates a Compose project into deployment documents. Begin with
/// [Translator][network.mycelium.containers.provider.compose.translate.Translator].
package network.mycelium.containers.provider.compose.translate;
