/// The versions and aliases of models, stored as capsules.
package network.mycelium.telemetry.models.registry;
