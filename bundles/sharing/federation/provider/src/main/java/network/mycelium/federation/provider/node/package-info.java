/// Joins the parts on one node, and reports their health.
package network.mycelium.federation.provider.node;
