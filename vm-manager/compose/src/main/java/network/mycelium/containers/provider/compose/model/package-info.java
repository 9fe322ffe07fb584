/// Loads Compose files into one normalised project, as `docker compose config` does. Begin with
/// [ComposeLoader][network.mycelium.containers.provider.compose.model.ComposeLoader].
package network.mycelium.containers.provider.compose.model;
