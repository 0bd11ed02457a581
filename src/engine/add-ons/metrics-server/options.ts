// Parses and validates metrics-server's command line: its `Options` and `KubeletClientOptions`.

import { aggregateMessages } from '../../api/machinery/field'
import { parseLabelSelector, type Requirements } from '../../api/machinery/selectors'
import { type Micros, seconds } from '../../sim/time'
import { formatGoDuration } from '../../std/go-duration'
import { defineFlags, type Flags } from '../../std/pflag/flags'
import { parseFlagSet } from '../../std/pflag/parse'
import { serviceAccountDirectory } from '../in-cluster/client'

export interface MetricsOptions {
  readonly securePort: number
  readonly certDir: string
  readonly resolution: Micros
  readonly nodeSelector: Requirements
  readonly addressTypes: readonly string[]
  readonly kubeletPort: number
  readonly usesNodeStatusPort: boolean
  readonly kubeletTimeout: Micros
  readonly skipsKubeletVerification: boolean
  /** The file with the CAs of the kubelets' serving certificates. */
  readonly kubeletCaFile: string
  /** The file of the serving certificate. Empty for a self-signed certificate. */
  readonly tlsCertFile: string
  /** The paths that need no authorization. */
  readonly alwaysAllowedPaths: readonly string[]
}

const definitions = defineFlags({
  bool: `authentication-skip-lookup authentication-tolerate-lookup-failure contention-profiling
    deprecated-kubelet-completely-insecure disable-http2-serving enable-priority-and-fairness
    kubelet-insecure-tls kubelet-use-node-status-port logtostderr permit-address-sharing
    permit-port-sharing profiling`,
  duration: 'kubelet-request-timeout=10s metric-resolution=1m',
  int: 'kubelet-port=10250 secure-port=443',
  string: `advertise-address authentication-kubeconfig authentication-token-webhook-cache-ttl
    authorization-kubeconfig authorization-always-allow-paths=/healthz,/readyz,/livez
    authorization-webhook-cache-authorized-ttl authorization-webhook-cache-unauthorized-ttl
    bind-address cert-dir=apiserver.local.config/certificates client-ca-file feature-gates
    http2-max-streams-per-connection kubeconfig kubelet-certificate-authority
    kubelet-client-certificate kubelet-client-key
    kubelet-preferred-address-types=Hostname,InternalDNS,InternalIP,ExternalDNS,ExternalIP
    log-flush-frequency logging-format l|node-selector request-timeout requestheader-allowed-names
    requestheader-client-ca-file requestheader-extra-headers-prefix requestheader-group-headers
    requestheader-username-headers shutdown-delay-duration stderrthreshold tls-cert-file
    tls-cipher-suites tls-min-version tls-private-key-file v|v vmodule`,
})

const resolutionMin = seconds(10)

function validate(options: MetricsOptions, flags: Flags): readonly string[] {
  const { resolution, kubeletTimeout, skipsKubeletVerification } = options
  const [period, timeout] = [resolution, kubeletTimeout].map((t) => formatGoDuration(t * 1000))
  const checks: readonly (readonly [isInvalid: boolean, message: string])[] = [
    [
      skipsKubeletVerification && flags.has('kubelet-certificate-authority'),
      'cannot use both --kubelet-certificate-authority and --kubelet-insecure-tls',
    ],
    [kubeletTimeout <= 0, 'kubelet-request-timeout should be positive'],
    [
      resolution < resolutionMin,
      `metric-resolution should be a time duration at least 10s, but value ${period} provided`,
    ],
    [
      resolution * 0.9 < kubeletTimeout,
      `metric-resolution should be larger than kubelet-request-timeout, but metric-resolution value ${period} kubelet-request-timeout value ${timeout} provided`,
    ],
  ]
  return checks.filter(([isInvalid]) => isInvalid).map(([, message]) => message)
}

/** Returns the error message if a flag is unknown or invalid. */
export function parseOptions(args: readonly string[]): MetricsOptions | string {
  const { flags, error } = parseFlagSet(definitions, args)
  if (error) return error.message
  const selector = parseLabelSelector(flags.text('node-selector'))
  if (!selector.ok) return selector.error
  const options: MetricsOptions = {
    securePort: flags.number('secure-port'),
    certDir: flags.text('cert-dir'),
    resolution: flags.duration('metric-resolution'),
    nodeSelector: selector.selector,
    addressTypes: flags.text('kubelet-preferred-address-types').split(','),
    kubeletPort: flags.number('kubelet-port'),
    usesNodeStatusPort: flags.is('kubelet-use-node-status-port'),
    kubeletTimeout: flags.duration('kubelet-request-timeout'),
    skipsKubeletVerification: flags.is('kubelet-insecure-tls'),
    kubeletCaFile:
      flags.get('kubelet-certificate-authority') ?? `${serviceAccountDirectory}/ca.crt`,
    tlsCertFile: flags.text('tls-cert-file'),
    alwaysAllowedPaths: flags.text('authorization-always-allow-paths').split(','),
  }
  const errors = validate(options, flags)
  return errors.length > 0 ? aggregateMessages(errors) : options
}
