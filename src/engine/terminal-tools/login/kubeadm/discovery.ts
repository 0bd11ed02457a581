// How a joining machine comes to trust the cluster: `RetrieveValidatedConfigInfo` in
// cmd/kubeadm/app/discovery/token.
import type { ConfigMap } from '../../../api/generated/core-v1'
import { parseCertificates } from '../../../api/pki/certificate'
import {
  type BootstrapToken,
  clusterInfo,
  signatureKeyPrefix,
  signKubeconfig,
} from '../../../api/pki/cluster-info'
import type { KubeconfigFields } from '../../../api/pki/kubeconfig'
import { CONFIGMAPS } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import { type Task, wait } from '../../../sim/task'
import { minutes, seconds } from '../../../sim/time'
import { decodeBase64 } from '../../../std/base64'
import { CliFailure } from '../../cobra/failure'
import { createClient, type KubeadmCall } from './call'
import { parseToken, publicKeyPin } from './tokens'

const discoveryTimeout = minutes(5)
const retryInterval = seconds(5)

export interface JoinDiscovery {
  /** The `host:port` of an API server, or of the load balancer in front of them. */
  readonly endpoint: string
  readonly token: BootstrapToken
  /** The token with which the kubelet requests its certificate. */
  readonly tlsToken: string
  /** The hashes of the CAs that the user trusts. Empty if the user accepts any CA. */
  readonly pins: readonly string[]
}

/** Validates the operand and flags of `kubeadm join` that select the cluster. */
export function parseDiscovery(call: KubeadmCall): JoinDiscovery {
  const { operands, flags } = call
  const [endpoint] = operands
  if (endpoint === undefined) {
    throw new CliFailure('discovery: Invalid value: "": bootstrapToken or file must be set')
  }
  if (!/^[^/]+:\d+$/.test(endpoint)) {
    throw new CliFailure(
      `discovery.bootstrapToken.apiServerEndpoint: Invalid value: "${endpoint}": address ${endpoint}: missing port in address`,
    )
  }
  const discoveryToken = flags.get('discovery-token') ?? flags.get('token') ?? ''
  const token = parseToken(discoveryToken)
  const tlsToken = flags.get('tls-bootstrap-token') ?? flags.get('token') ?? discoveryToken
  parseToken(tlsToken)
  const pins = flags.get('discovery-token-ca-cert-hash')?.toLowerCase().split(',') ?? []
  if (pins.length === 0 && !call.flags.is('discovery-token-unsafe-skip-ca-verification')) {
    throw new CliFailure(
      'discovery.bootstrapToken.caCertHashes: Invalid value: "": using token-based discovery without caCertHashes can be unsafe. Set unsafeSkipCAVerification as true in your kubeadm config file or pass --discovery-token-unsafe-skip-ca-verification flag to continue',
    )
  }
  return { endpoint, token, tlsToken, pins }
}

const distrust = (reason: string) =>
  new CliFailure(`couldn't validate the identity of the API Server: ${reason}`)

/** Reads `cluster-info` until it has a signature for the token, and checks that signature. */
function* readSignedKubeconfig(
  { env, process }: KubeadmCall,
  client: ApiClient,
  token: BootstrapToken,
): Task<string> {
  const deadline = env.clock.monotonic() + discoveryTimeout
  for (;;) {
    const result = yield* client.get<ConfigMap>(CONFIGMAPS, clusterInfo)
    const { kubeconfig = '', [signatureKeyPrefix + token.id]: signature } =
      (result.ok && result.value.data) || {}
    if (signature === signKubeconfig(kubeconfig, token)) return kubeconfig
    if (signature !== undefined) {
      throw distrust(
        "failed to verify JWS signature of received cluster info object, can't trust this API Server",
      )
    }
    if (env.clock.monotonic() >= deadline) {
      throw distrust(
        result.ok
          ? `could not find a JWS signature in the cluster-info ConfigMap for token ID "${token.id}"`
          : `failed to request the cluster-info ConfigMap: ${result.error.message}`,
      )
    }
    yield* wait(process.computer.sleep(retryInterval))
  }
}

/** Returns the bootstrap kubeconfig: the cluster's CA and address, and the token. */
export function* discover(call: KubeadmCall, discovery: JoinDiscovery): Task<KubeconfigFields> {
  const { endpoint, token, pins } = discovery
  const text = yield* readSignedKubeconfig(call, createClient(call, { server: endpoint }), token)
  const roots = parseCertificates(
    decodeBase64(/certificate-authority-data: (\S+)/.exec(text)?.[1] ?? ''),
  )
  const malformed = pins.find((pin) => !/^sha256:[\da-f]{64}$/.test(pin))
  if (malformed !== undefined) {
    throw distrust(
      `invalid discovery token CA certificate hash: invalid hash "${malformed}", expected a 32 byte SHA-256 hash`,
    )
  }
  const found = roots.map(publicKeyPin)
  if (pins.length > 0 && !found.some((pin) => pins.includes(pin))) {
    throw distrust(
      `cluster CA found in cluster-info ConfigMap is invalid: none of the public keys "${found.join(':')}" are pinned`,
    )
  }
  // Only a connection that is verified with the pinned CA proves that the server belongs to it.
  yield* readSignedKubeconfig(call, createClient(call, { server: endpoint, roots }), token)
  const server = /server: (\S+)/.exec(text)?.[1] ?? `https://${endpoint}`
  return { server, roots, user: 'tls-bootstrap-token-user', token: discovery.tlsToken }
}
