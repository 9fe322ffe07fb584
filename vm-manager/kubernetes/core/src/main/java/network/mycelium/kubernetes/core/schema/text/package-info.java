/// JSON and YAML, as the API server and kubectl read them.
package network.mycelium.kubernetes.core.schema.text;
