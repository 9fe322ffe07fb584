/// The schema as OpenAPI documents.
package network.mycelium.kubernetes.core.schema.openapi;
