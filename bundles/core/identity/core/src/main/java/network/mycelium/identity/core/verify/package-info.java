/// Verifies the signatures of documents, within a budget for each sender.
package network.mycelium.identity.core.verify;
