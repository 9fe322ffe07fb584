/// Runs the jobs whose program is a container image.
package network.mycelium.capsules.provider.image;
