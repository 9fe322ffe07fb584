/// The HTTP API of a node: its commands as JSON under `/api/v1/`, and the servlets of other bundles beside them, behind
/// tokens. Nothing is exported: other bundles bring servlets by the OSGi servlet whiteboard.
package network.mycelium.http;
