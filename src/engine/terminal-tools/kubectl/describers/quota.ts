// kubectl's `describeQuota`, `describeLimitRange` and `describeNamespace`.
import type { LimitRange, Namespace, ResourceQuota } from '../../../api/generated/core-v1'
import { LIMITRANGES, RESOURCEQUOTAS } from '../../../api/resources'
import type { Task } from '../../../sim/task'
import { compareText } from '../../../std/go-text'
import type { Call } from '../call'
import type { Description } from './description'
import { formatRfc1123, sortedKeys } from './values'

/** kubectl's explanation of the pods that each ResourceQuota scope matches. */
const scopeTexts: { readonly [scope: string]: string } = {
  Terminating:
    'Matches all pods that have an active deadline. These pods have a limited lifespan on a node before being actively terminated by the system.',
  NotTerminating:
    'Matches all pods that do not have an active deadline. These pods usually include long running pods whose container command is not expected to terminate.',
  BestEffort:
    'Matches all pods that do not have resource requirements set. These pods have a best effort quality of service.',
  NotBestEffort:
    'Matches all pods that have at least one resource requirement set. These pods have a burstable or guaranteed quality of service.',
}

const limitTitles = [
  'Type',
  'Resource',
  'Min',
  'Max',
  'Default Request',
  'Default Limit',
  'Max Limit/Request Ratio',
]
const underline = (title: string) => '-'.repeat(title.length)

export function addResourceQuota(to: Description, { metadata, spec, status }: ResourceQuota): void {
  to.line(0, 'Name:', metadata.name).line(0, 'Namespace:', metadata.namespace)
  addScopes(to, spec?.scopes, 0, ' * ')
  to.line(0, 'Resource', 'Used', 'Hard').line(0, '--------', '----', '----')
  for (const name of sortedKeys(status?.hard)) {
    to.line(0, name, status?.used?.[name] ?? '0', status?.hard?.[name])
  }
}

function addScopes(
  to: Description,
  scopes: readonly string[] | undefined,
  level: number,
  bullet: string,
): void {
  if (!scopes?.length) return
  const sorted = scopes.toSorted(compareText)
  to.line(level, 'Scopes:', sorted.join(', '))
  for (const scope of sorted) if (scopeTexts[scope]) to.line(level, bullet + scopeTexts[scope])
}

export function addLimitRange(to: Description, range: LimitRange): void {
  const { name, namespace } = range.metadata
  to.line(0, 'Name:', name).line(0, 'Namespace:', namespace)
  to.line(0, ...limitTitles).line(0, ...limitTitles.map(underline))
  addLimits(to, range, '')
}

function addLimits(to: Description, { spec }: LimitRange, indent: string): void {
  for (const limit of spec?.limits ?? []) {
    const { type, min, max, defaultRequest, default: defaultLimit, maxLimitRequestRatio } = limit
    const maps = [min, max, defaultRequest, defaultLimit, maxLimitRequestRatio]
    const names = new Set(maps.flatMap((map) => sortedKeys(map)))
    for (const name of [...names].sort(compareText)) {
      to.line(0, indent + type, name, ...maps.map((map) => map?.[name] ?? '-'))
    }
  }
}

export function* addNamespace(to: Description, object: Namespace, call: Call): Task<void> {
  const { metadata, status } = object
  to.line(0, 'Name:', metadata.name).labels(metadata.labels).annotations(metadata.annotations)
  to.line(0, 'Status:', status?.phase)
  if (status?.conditions?.length) {
    const titles = ['Type', 'Status', 'LastTransitionTime', 'Reason', 'Message']
    to.line(0, 'Conditions:')
      .line(1, ...titles)
      .line(1, ...titles.map(underline))
  }
  for (const {
    type,
    status: conditionStatus,
    lastTransitionTime,
    reason,
    message,
  } of status?.conditions ?? []) {
    to.line(1, type, conditionStatus, formatRfc1123(lastTransitionTime), reason, message)
  }
  to.line(0, '')
  addQuotas(to, yield* call.client.list(RESOURCEQUOTAS, metadata.name))
  to.line(0, '')
  const ranges = yield* call.client.list(LIMITRANGES, metadata.name)
  if (ranges.length === 0) {
    to.line(0, 'No LimitRange resource.')
    return
  }
  const [first, ...more] = limitTitles
  to.line(0, 'Resource Limits').line(0, ` ${first}`, ...more)
  to.line(0, ` ${underline(first as string)}`, ...more.map(underline))
  for (const range of ranges) addLimits(to, range, ' ')
}

function addQuotas(to: Description, quotas: readonly ResourceQuota[]): void {
  if (quotas.length === 0) {
    to.line(0, 'No resource quota.')
    return
  }
  to.line(0, 'Resource Quotas')
  for (const { metadata, spec, status } of quotas) {
    to.line(1, 'Name:', metadata.name)
    addScopes(to, spec?.scopes, 1, '* ')
    to.line(1, 'Resource', 'Used', 'Hard').line(1, '--------', '---', '---')
    for (const name of sortedKeys(status?.hard)) {
      to.line(1, name, status?.used?.[name] ?? '0', status?.hard?.[name])
    }
  }
}
