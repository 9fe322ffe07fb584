/// The mutable file system (MFS): one directory tree that every member changes, and whose versions merge.
package network.mycelium.ipfs.replication.mfs;
