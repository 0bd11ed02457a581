import { isDeepStrictEqual } from 'node:util'

/**
 * Fields that differ between two correct servers: generated IDs, timestamps and the server's own
 * identity.
 */
const volatileFields = new Set(
  [
    'uid resourceVersion creationTimestamp deletionTimestamp managedFields selfLink',
    'lastTransitionTime lastUpdateTime lastProbeTime lastHeartbeatTime startTime firstTimestamp',
    'lastTimestamp eventTime time renewTime acquireTime continue token expirationTimestamp hostIP',
    'remainingItemCount buildDate gitCommit goVersion platform gitTreeState compiler hash',
    'serverAddressByClientCIDRs serverRelativeURL reportingInstance storageVersionHash',
  ]
    .join(' ')
    .split(' '),
)
const allocatedFields = new Set(['clusterIP', 'clusterIPs', 'nodePort', 'healthCheckNodePort'])
const hashLabels = new Set(['pod-template-hash', 'controller-revision-hash'])
const unorderedLists = new Set([
  'items',
  'conditions',
  'causes',
  'resourceRules',
  'nonResourceRules',
])
/**
 * Matches the cluster IPs and node ports that recorded requests set explicitly. These must be
 * returned as requested, so they are not masked.
 */
const explicitlyRequested = /None|10\.96\.77|^31234$/

const patterns: readonly (readonly [RegExp, string])[] = [
  [/-[bcdfghjklmnpqrstvwxz2456789]{5,10}(?=$|[-"' ,.:)])/g, '-*'],
  [/\.[0-9a-f]{16}\b/g, '.*'],
  [/\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b/g, '<uid>'],
  [/\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z\b/g, '<time>'],
  [/\b10\.96\.(?!77\.)\d+\.\d+\b/g, '<clusterIP>'],
  [/-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/g, '<certificate>'],
  [/gen-[a-z0-9]{5}\b/g, 'gen-*'],
  [/\(\d+\)$/g, '(revision)'],
  [/resourceVersion: \d+|current: \d+/g, 'revision'],
]

export function maskText(text: string): string {
  return patterns.reduce(
    (masked, [pattern, placeholder]) => masked.replace(pattern, placeholder),
    text,
  )
}

const compareByJson = (a: unknown, b: unknown) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1)

/**
 * Masks the parts of a value that may differ between servers, and sorts the lists whose order is
 * not guaranteed.
 */
export function mask(value: unknown, field = ''): unknown {
  if (typeof value === 'string') return maskText(value)
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) {
    const list = value.map((item) => mask(item, field))
    return unorderedLists.has(field) ? list.sort(compareByJson) : list
  }
  const masked: { [name: string]: unknown } = {}
  for (const [name, item] of Object.entries(value)) {
    if (item === undefined || volatileFields.has(name)) continue
    if (allocatedFields.has(name) && !explicitlyRequested.test(JSON.stringify(item)))
      masked[name] = '<given>'
    else if (hashLabels.has(name)) masked[name] = '<hash>'
    else masked[maskText(name)] = mask(item, name)
  }
  return masked
}

/** Lists the differences between two values, one line per field path. */
export function differences(want: unknown, got: unknown, path = ''): string[] {
  // `<given>` masks an IP or port that the server allocated. It matches any value, even one that
  // another recorded request sets explicitly.
  if (isDeepStrictEqual(want, got) || (want === '<given>' && got !== undefined)) return []
  const areObjects = want && got && typeof want === 'object' && typeof got === 'object'
  if (areObjects && Array.isArray(want) === Array.isArray(got)) {
    const [a, b] = [want, got] as { [name: string]: unknown }[] as [object, object]
    const names = new Set([...Object.keys(a), ...Object.keys(b)])
    return [...names].flatMap((name) =>
      differences(a[name as keyof typeof a], b[name as keyof typeof b], `${path}.${name}`),
    )
  }
  const abbreviate = (value: unknown) => String(JSON.stringify(value)).slice(0, 200)
  return [`${path || '.'}: want ${abbreviate(want)}, got ${abbreviate(got)}`]
}
