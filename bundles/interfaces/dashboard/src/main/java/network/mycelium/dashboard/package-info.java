/// The web UI, built from `src/main/web`. All its data comes from the HTTP API, with the user's token.
package network.mycelium.dashboard;
