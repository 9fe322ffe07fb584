/// A pure in-memory index of the services in the latent records. The caller supplies the membership with each query.
package network.mycelium.spores.core.service;
