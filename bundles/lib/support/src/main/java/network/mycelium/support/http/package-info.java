/// HTTP/1.1 on the JDK's server, with a bound on what each client may take.
package network.mycelium.support.http;
