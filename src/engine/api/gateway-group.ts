/** The API group of the Gateway API. The API server serves it once its CRDs are installed. */
export const gatewayGroup = 'gateway.networking.k8s.io'
