/// Which epoch this node takes part in, and how one follows the other.
///
/// 1. A charter names validators. Its hash names their epoch.
/// 2. Where there were none before, they begin with an empty ledger.
/// 3. Else those before vote to end their epoch with that charter, and certify the last block with the state after it.
/// 4. A node that has this state serves it on request, and the next set starts from it. The sender is not trusted:
///    the previous validators signed the state, and the charters name them.
package network.mycelium.bft.provider.epoch;
