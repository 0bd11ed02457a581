import { formatMicroTime } from '../../api/machinery/time'
import type { Micros } from '../../sim/time'

interface Entry {
  readonly severity: 'I' | 'W' | 'E'
  readonly source: string
  /**
   * The text after klog's header. A structured message is quoted and followed by key-value pairs.
   */
  readonly text: string
}

const info = (source: string, text: string): Entry => ({ severity: 'I', source, text })

/** The klog line that a real Kubernetes component writes for each kind of trace note. */
const entries: { readonly [kind: string]: (detail: string) => Entry } = {
  'program.version': (version) => info('server.go:147', `"Starting" version="${version}"`),
  'apiserver.ready': () => info('secure_serving.go:211', 'Serving securely on [::]:6443'),
  'lease.acquired': (name) =>
    info('leaderelection.go:271', `"Successfully acquired lease" lock="kube-system/${name}"`),
  'lease.lost': (name) => ({
    severity: 'I',
    source: 'leaderelection.go:304',
    text: `"Failed to renew lease" lock="kube-system/${name}" err="context deadline exceeded"`,
  }),
}

/**
 * Formats a trace note as a line in a control-plane component's log: klog's format, or zap's JSON
 * for etcd. A `program.output` note is already formatted, and only gets its timestamp.
 */
export function formatComponentLine(
  program: string,
  at: Micros,
  kind: string,
  detail: string,
): string {
  const time = formatMicroTime(at)
  const [, month, day, clock] = /-(\d\d)-(\d\d)T(.{15})/.exec(time) ?? []
  if (kind === 'program.output') {
    return detail
      .replace(/^([IWEF]) (?=\S+\.go:)/, `$1${month}${day} ${clock}       1 `)
      .replace(/^\{"level":"\w+",/, `$&"ts":"${time}",`)
  }
  if (program === 'etcd') {
    const fields =
      kind === 'program.version'
        ? { msg: 'starting an etcd server', 'etcd-version': detail.replace(/^v|-\d+$/g, '') }
        : { msg: detail || kind }
    return JSON.stringify({ level: 'info', ts: time, ...fields })
  }
  const entry = entries[kind]?.(detail) ?? info(`${kind.split('.')[0]}.go:1`, `"${detail || kind}"`)
  return `${entry.severity}${month}${day} ${clock}       1 ${entry.source}] ${entry.text}`
}
