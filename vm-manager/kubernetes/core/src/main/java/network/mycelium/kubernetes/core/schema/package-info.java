/// What depends on the schemas of the kinds: decoding, defaults, validation, patches, tables and OpenAPI.
package network.mycelium.kubernetes.core.schema;
