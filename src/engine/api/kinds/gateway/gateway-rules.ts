import type { Gateway, Listener } from '../../generated/gateway-v1'
import { type FieldError, invalid, Path } from '../../machinery/field'

const plaintextProtocols = ['HTTP', 'TCP', 'UDP']

/** The rules that every listener must satisfy, each as an error message and a predicate. */
const listenerRules: readonly (readonly [string, (listener: Listener) => boolean])[] = [
  [
    "tls must not be specified for protocols ['HTTP', 'TCP', 'UDP']",
    ({ protocol, tls }) => !plaintextProtocols.includes(protocol) || tls === undefined,
  ],
  [
    'tls mode must be Terminate for protocol HTTPS',
    ({ protocol, tls }) => protocol !== 'HTTPS' || !tls?.mode || tls.mode === 'Terminate',
  ],
  [
    'tls mode must be set for protocol TLS',
    ({ protocol, tls }) => protocol !== 'TLS' || Boolean(tls?.mode),
  ],
  [
    "hostname must not be specified for protocols ['TCP', 'UDP']",
    ({ protocol, hostname }) => (protocol !== 'TCP' && protocol !== 'UDP') || !hostname,
  ],
]

const listenerKey = ({ port, protocol, hostname }: Listener) =>
  `${port} ${protocol} ${hostname ?? ''}`

/** Applies the CEL rules (`x-kubernetes-validations`) of the Gateway API's Gateway CRD. */
export function checkGateway({ spec }: Gateway, errors: FieldError[]): void {
  const path = Path.of('spec', 'listeners')
  const listeners = spec.listeners ?? []
  const expect = (message: string, holds: boolean) => {
    if (!holds) errors.push(invalid(path, 'array', message))
  }
  for (const [message, holds] of listenerRules) expect(message, listeners.every(holds))
  const areUnique = (keyOf: (listener: Listener) => string) =>
    new Set(listeners.map(keyOf)).size === listeners.length
  expect(
    'Listener name must be unique within the Gateway',
    areUnique(({ name }) => name),
  )
  const duplicateMessage =
    'Combination of port, protocol and hostname must be unique for each listener'
  expect(duplicateMessage, areUnique(listenerKey))
  listeners.forEach(({ tls }, i) => {
    const { mode, certificateRefs = [], options = {} } = tls ?? {}
    if (mode !== 'Terminate' || certificateRefs.length + Object.keys(options).length > 0) return
    const message = 'certificateRefs or options must be specified when mode is Terminate'
    errors.push(invalid(path.index(i).child('tls'), 'object', message))
  })
}
