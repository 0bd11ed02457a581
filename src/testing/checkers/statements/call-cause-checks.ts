// Checks the causes of failed calls against the Services, the policies and the callers' logs.
import type { Pod, Service } from '#engine/api/generated/core-v1'
import type { NetworkPolicy } from '#engine/api/generated/networking-v1'
import { selectorMatches } from '#engine/api/machinery/selectors'
import type { Entry } from '#engine/lab/diagnosis/diagnosis'
import { type CauseChecks, containersFor, namedFor, runsOf } from './cause-scope'
import { hasExited } from './container-cause-checks'
import type { Evidence } from './evidence'
import { lacksObject, lacksPart } from './reference-cause-checks'
import { nameOf } from './witness'

/** Whether a policy selects a pod at one end of a call. Each end is a workload or a Service. */
function isolatesEnd(
  { policy, caller, target }: { policy: string; caller: string; target: string | undefined },
  e: Evidence,
): boolean {
  return e
    .list<NetworkPolicy>('NetworkPolicy')
    .filter(({ metadata }) => metadata.name === policy)
    .some(({ metadata: { namespace }, spec }) => {
      const name = target === 'DNS' ? 'kube-dns' : (target ?? '')
      const matchLabels = e.get<Service>({ kind: 'Service', namespace, name })?.spec.selector
      const isEnd = ({ metadata }: Pod) =>
        [caller, target].some((end) => `${metadata.name}-`.startsWith(`${end}-`)) ||
        (matchLabels && selectorMatches({ matchLabels }, metadata.labels))
      return e
        .list<Pod>('Pod')
        .filter((pod) => pod.metadata.namespace === namespace && isEnd(pod))
        .some(({ metadata }) => selectorMatches(spec?.podSelector ?? {}, metadata.labels))
    })
}

/** Checks those sentences of a call's reason that name a missing object or port. */
function reasonHolds(reason: string, e: Evidence, entry: Entry): boolean {
  const [, kind, name] = /^(Service\w*) (\S+) doesn't exist/.exec(reason) ?? []
  const [, owner, value] = /^(Service \S+) has no port (\d+)/.exec(reason) ?? []
  const [, meant] = /Did you mean ([\w-]+)\?/.exec(reason) ?? []
  return (
    (!kind || !name || lacksObject(e, entry, kind, name)) &&
    (!owner || !value || lacksPart({ owner, noun: 'port', value, others: [] }, e, entry)) &&
    (!meant || namedFor(e, entry, meant).length > 0)
  )
}

export const callCauseChecks = {
  policyBlocks: isolatesEnd,
  policyDropped: isolatesEnd,
  callFails: ({ caller, reason }, e, entry) =>
    namedFor(e, entry, caller).some((workload) => e.podsOf(nameOf(workload)).length > 0) &&
    reasonHolds(reason, e, entry),
  endsAfterCall: (end, e, entry) => hasExited(end, e, entry) && reasonHolds(end.reason, e, entry),
  loginRefused: ({ container, host, withNewline }, e, entry) =>
    (/\.|^localhost$/.test(host) || e.list('Service').some((one) => one.metadata.name === host)) &&
    containersFor(e, entry, container).some(
      (one) =>
        !withNewline ||
        runsOf(e, one).some(({ config }) => config.env[withNewline]?.endsWith('\n')),
    ),
  noDatabase: ({ container, host }, e, entry) =>
    containersFor(e, entry, container).length > 0 && lacksObject(e, entry, 'Service', host),
  missingHost: ({ workload, host }, e, entry) =>
    namedFor(e, entry, workload).length > 0 && lacksObject(e, entry, 'Service', host),
} satisfies CauseChecks
