/// Downloads files by digest from several members at once, and serves them: docs/protocols/blobs.md.
package network.mycelium.repository.blob;
