/// Serves Ingress objects with a stock Traefik, which runs as an ordinary Deployment.
package network.mycelium.kubernetes.core.ingress;
