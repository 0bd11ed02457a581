// The signatures in the ConfigMap `cluster-info`: `ComputeDetachedSignature` in
// k8s.io/cluster-bootstrap/token/jws.
import { hmac } from '@noble/hashes/hmac.js'
import { sha256 } from '@noble/hashes/sha2.js'
import { encodeBase64, encodeBase64Url } from '../../std/base64'
import { bytesOf, fromByteArray, toByteArray } from '../../std/bytes'

export const clusterInfo = { namespace: 'kube-public', name: 'cluster-info' } as const
/** The start of a key in `cluster-info` that holds a signature. The token's ID follows it. */
export const signatureKeyPrefix = 'jws-kubeconfig-'
export const bootstrapTokenType = 'bootstrap.kubernetes.io/token'

export interface BootstrapToken {
  readonly id: string
  readonly secret: string
}

/** Signs a kubeconfig with a token's secret. The result is a JWS without its payload. */
export function signKubeconfig(kubeconfig: string, { id, secret }: BootstrapToken): string {
  const header = encodeBase64Url(JSON.stringify({ alg: 'HS256', kid: id }))
  const input = `${header}.${encodeBase64Url(bytesOf(kubeconfig))}`
  const signature = hmac(sha256, toByteArray(secret), toByteArray(input))
  return `${header}..${encodeBase64Url(fromByteArray(signature))}`
}

/** The kubeconfig in `cluster-info`, for the API server at a `host:port`. */
export const discoveryKubeconfig = (endpoint: string, caPem: string): string => `apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: ${encodeBase64(caPem)}
    server: https://${endpoint}
  name: ""
contexts: null
current-context: ""
kind: Config
users: null
`
