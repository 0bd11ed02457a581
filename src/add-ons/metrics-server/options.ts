// Parses and validates metrics-server's command line: its `Options` and `KubeletClientOptions`.
import { aggregateMessages } from '../../api/machinery/field'
import { parseLabelSelector, type Requirements } from '../../api/machinery/selectors'
import { type Micros, seconds } from '../../sim/time'
import { formatGoDuration, parseGoDuration } from '../../std/go-duration'
import { goQuote } from '../../std/go-text'
import { serviceAccountDirectory } from '../in-cluster/client'

export interface Options {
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

const words = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/))

const booleanFlags = words(`authentication-skip-lookup authentication-tolerate-lookup-failure
  contention-profiling deprecated-kubelet-completely-insecure disable-http2-serving
  enable-priority-and-fairness kubelet-insecure-tls kubelet-use-node-status-port logtostderr
  permit-address-sharing permit-port-sharing profiling`)

const valueFlags = words(`advertise-address authentication-kubeconfig authorization-kubeconfig
  authentication-token-webhook-cache-ttl authorization-always-allow-paths
  authorization-webhook-cache-authorized-ttl authorization-webhook-cache-unauthorized-ttl
  bind-address cert-dir client-ca-file feature-gates http2-max-streams-per-connection kubeconfig
  kubelet-certificate-authority kubelet-client-certificate kubelet-client-key kubelet-port
  kubelet-preferred-address-types kubelet-request-timeout log-flush-frequency logging-format
  metric-resolution node-selector request-timeout requestheader-allowed-names
  requestheader-client-ca-file requestheader-extra-headers-prefix requestheader-group-headers
  requestheader-username-headers secure-port shutdown-delay-duration stderrthreshold tls-cert-file
  tls-cipher-suites tls-min-version tls-private-key-file v vmodule`)

const shorthands: ReadonlyMap<string, string> = new Map([
  ['l', 'node-selector'],
  ['v', 'v'],
])

const defaults: ReadonlyMap<string, string> = new Map([
  ['authorization-always-allow-paths', '/healthz,/readyz,/livez'],
  ['cert-dir', 'apiserver.local.config/certificates'],
  ['kubelet-port', '10250'],
  ['kubelet-preferred-address-types', 'Hostname,InternalDNS,InternalIP,ExternalDNS,ExternalIP'],
  ['kubelet-request-timeout', '10s'],
  ['metric-resolution', '1m'],
  ['secure-port', '443'],
])

const resolutionMin = seconds(10)

/** Returns pflag's message for an invalid value. Undefined if the value is valid. */
function validateValue(name: string, value: string): string | undefined {
  let error: string | undefined
  if (booleanFlags.has(name) && !/^([01tf]|true|false)$/i.test(value)) {
    error = `strconv.ParseBool: parsing ${goQuote(value)}: invalid syntax`
  } else if (/^(kubelet|secure)-port$/.test(name) && !/^\d{1,5}$/.test(value)) {
    error = `strconv.ParseInt: parsing ${goQuote(value)}: invalid syntax`
  } else if (name === 'metric-resolution' || name === 'kubelet-request-timeout') {
    const duration = parseGoDuration(value)
    if (typeof duration === 'string') error = duration
  }
  return error && `invalid argument ${goQuote(value)} for "--${name}" flag: ${error}`
}

function parseFlags(args: readonly string[]): ReadonlyMap<string, string> | string {
  const flags = new Map(defaults)
  for (let index = 0; index < args.length; index++) {
    const arg = args[index] as string
    const [, long, short, attached] = /^(?:--([^=]+)|-([^-]))(?:=?(.+)|=)?$/s.exec(arg) ?? []
    if (long === undefined && short === undefined) continue
    const name = long ?? shorthands.get(short as string)
    if (name === undefined) return `unknown shorthand flag: '${short}' in ${arg}`
    if (!booleanFlags.has(name) && !valueFlags.has(name)) return `unknown flag: --${name}`
    const implied = () => (booleanFlags.has(name) ? 'true' : args[++index])
    const value = attached ?? (arg.endsWith('=') ? '' : implied())
    if (value === undefined) return `flag needs an argument: ${arg}`
    const error = validateValue(name, value)
    if (error) return error
    flags.set(name, value)
  }
  return flags
}

function validate(options: Options, flags: ReadonlyMap<string, string>): readonly string[] {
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
export function parseOptions(args: readonly string[]): Options | string {
  const flags = parseFlags(args)
  if (typeof flags === 'string') return flags
  const text = (name: string) => flags.get(name) ?? ''
  const isSet = (name: string) => /^[1t]/i.test(text(name))
  const duration = (name: string) => parseGoDuration(text(name)) as Micros
  const selector = parseLabelSelector(text('node-selector'))
  if (!selector.ok) return selector.error
  const options: Options = {
    securePort: Number(text('secure-port')),
    certDir: text('cert-dir'),
    resolution: duration('metric-resolution'),
    nodeSelector: selector.selector,
    addressTypes: text('kubelet-preferred-address-types').split(','),
    kubeletPort: Number(text('kubelet-port')),
    usesNodeStatusPort: isSet('kubelet-use-node-status-port'),
    kubeletTimeout: duration('kubelet-request-timeout'),
    skipsKubeletVerification: isSet('kubelet-insecure-tls'),
    kubeletCaFile:
      flags.get('kubelet-certificate-authority') ?? `${serviceAccountDirectory}/ca.crt`,
    tlsCertFile: text('tls-cert-file'),
    alwaysAllowedPaths: text('authorization-always-allow-paths').split(','),
  }
  const errors = validate(options, flags)
  return errors.length > 0 ? aggregateMessages(errors) : options
}
