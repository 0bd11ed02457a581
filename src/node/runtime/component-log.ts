import { formatMicroTime } from '../../api/machinery/time'
import type { Micros } from '../../sim/time'

interface Entry {
  readonly severity: 'I' | 'W' | 'E'
  readonly source: string
  /** Structured messages are quoted, and pairs follow them. */
  readonly text: string
}

const info = (source: string, text: string): Entry => ({ severity: 'I', source, text })

/** How components of Kubernetes tell what they note here, by the kind of the note. */
const entries: { readonly [kind: string]: (detail: string) => Entry } = {
  'program.version': (version) => info('server.go:147', `"Starting" version="${version}"`),
  'apiserver.ready': () => info('secure_serving.go:211', 'Serving securely on [::]:6443'),
  'apiserver.waiting': () => ({
    severity: 'W',
    source: 'logging.go:55',
    text: '[core] grpc: addrConn.createTransport failed to connect to {Addr: "127.0.0.1:2379"}',
  }),
  'lease.acquired': (name) =>
    info('leaderelection.go:271', `"Successfully acquired lease" lock="kube-system/${name}"`),
  'lease.lost': (name) => ({
    severity: 'E',
    source: 'leaderelection.go:436',
    text: `"Failed to renew lease" lock="kube-system/${name}" err="context deadline exceeded"`,
  }),
}

/**
 * One line of a control-plane program's log: klog's form, or for etcd the JSON of zap. `program.output`
 * is what it writes by itself, but for the time.
 */
export function componentLine(program: string, at: Micros, kind: string, detail: string): string {
  const time = formatMicroTime(at)
  const [, month, day, clock] = /-(\d\d)-(\d\d)T(.{15})/.exec(time) ?? []
  if (kind === 'program.output') {
    return detail
      .replace(/^([IWEF]) (?=\S+\.go:)/, `$1${month}${day} ${clock}       1 `)
      .replace(/^\{"level":"\w+",/, `$&"ts":"${time}",`)
  }
  if (program === 'etcd') {
    const msg = detail === '' ? kind : detail
    return JSON.stringify({ level: 'info', ts: time, caller: 'etcdserver/server.go', msg })
  }
  const entry = entries[kind]?.(detail) ?? info(`${kind.split('.')[0]}.go:1`, `"${detail || kind}"`)
  return `${entry.severity}${month}${day} ${clock}       1 ${entry.source}] ${entry.text}`
}
