export interface ServiceHost {
  readonly namespace: string
  readonly name: string
  /** The label of one of the Service's pods. Undefined if the host names the Service itself. */
  readonly hostname?: string | undefined
}

export const serviceSuffix = /\.svc(\.cluster\.local\.?)?$/i

/**
 * Returns the Services that a host can mean to a pod in the namespace `from`, the likelier first:
 * `db`, `db.shop`, `db-0.db` or `db-0.db.shop.svc.cluster.local`. They may not exist.
 */
export function resolveServiceHost(host: string, from: string): readonly ServiceHost[] {
  const labels = host.toLowerCase().replace(serviceSuffix, '').split('.')
  if (labels.length > 3) return []
  const isQualified = serviceSuffix.test(host)
  const [last = '', name, hostname] = labels.reverse()
  // In `db.svc`, the suffix stands where the namespace belongs.
  if (name === undefined) return [{ namespace: isQualified ? 'svc' : from, name: last }]
  const inNamespace = { namespace: last, name, hostname }
  if (isQualified || hostname !== undefined) return [inNamespace]
  // The search list tries this first, but only a pod's label has a record. Most end in a number.
  const ofPod = { namespace: from, name: last, hostname: name }
  return /-\d+$/.test(name) ? [ofPod, inNamespace] : [inNamespace, ofPod]
}
