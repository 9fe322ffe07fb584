/// The HTTP client, with explicit policies for proxies, certificate authorities, redirects, time and size.
package network.mycelium.support.web;
