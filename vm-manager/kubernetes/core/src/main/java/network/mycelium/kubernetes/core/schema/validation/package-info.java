/// The rules that Kubernetes has for the values of fields, with its field paths and reasons.
package network.mycelium.kubernetes.core.schema.validation;
