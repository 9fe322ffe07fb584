/// Archives of files, as tar has them (POSIX.1-2001, and GNU's long names). Layers of images and added content are
/// read by it.
package network.mycelium.tar;
