/// Imports images from OCI layouts, as directories or archives, and from the output of `docker save`.
package network.mycelium.containers.images.layout;
