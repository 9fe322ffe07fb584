/// The types of all fields, and what follows from them: the stored form, defaults and protobuf.
package network.mycelium.kubernetes.core.schema.type;
