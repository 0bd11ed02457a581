// The choices for the From and To fields of the connection test.
import { useMemo } from 'react'
import type { Pod, Service } from '#engine/api/generated/core-v1'
import { keyOf } from '#engine/api/object'
import { balancerAddresses } from '#engine/lab/entrances/addresses'
import { distinctName, type NameIndex } from '#engine/lab/explanations/distinct-names'
import { actsAsWorker } from '#engine/lab/machine-roles'
import { compareText } from '#engine/std/go-text'
import { viewsOf } from '../../kinds/cluster/views'
import { useNameIndex } from '../../kinds/objects/name-index'
import { isSystemNamespace } from '../../kinds/objects/system-namespaces'
import { podIp } from '../../kinds/pod/phase'
import { canSendRequests, sourceLabel } from '../../kinds/traffic/request-source'
import { useSession } from '../../session/owners/contexts'
import { useAll, useValue } from '../../session/sources/hooks'
import { viewStore } from '../../session/view/view-settings'

interface AddressOption {
  readonly value: string
  readonly label: string
}

/**
 * The maximum number of pods to list. The user can still test from any other pod through its menu.
 */
const podsMax = 200

const sourceOption = (value: string): AddressOption => ({ value, label: sourceLabel(value) })

const byLabel = (a: AddressOption, b: AddressOption) => compareText(a.label, b.label)

/**
 * Returns the possible sources of a test request, in groups. The selected source is always
 * included.
 */
export function useSourceOptions(selected: string) {
  const { cluster, lab } = useSession()
  const pods = useAll(cluster.pods)
  const machines = useValue(lab)?.machines
  const showSystem = viewStore.use((state) => state.showSystem)
  return useMemo(() => {
    const isShown = (pod: Pod) =>
      canSendRequests(pod) && (showSystem || !isSystemNamespace(pod.metadata.namespace))
    const podOptions = pods
      .filter(isShown)
      .slice(0, podsMax)
      .map((pod) => sourceOption(`pod/${keyOf(pod)}`))
      .sort(byLabel)
    const isListed =
      !selected.startsWith('pod/') || podOptions.some(({ value }) => value === selected)
    const nodes = (machines ?? []).filter(({ role }) => role === 'worker' || role === 'master')
    return [
      { label: 'Outside the cluster', options: [sourceOption('internet')] },
      { label: 'Pods', options: isListed ? podOptions : [sourceOption(selected), ...podOptions] },
      { label: 'Machines', options: ['outside', ...nodes.map(({ id }) => id)].map(sourceOption) },
    ].filter(({ options }) => options.length > 0)
  }, [pods, machines, showSystem, selected])
}

/**
 * Returns autocomplete suggestions for the test's target: Ingress and Gateway URLs, Service
 * addresses and pod IPs.
 */
export function useTargetOptions(): readonly AddressOption[] {
  const session = useSession()
  const { cluster, lab } = session
  const services = useAll(cluster.services)
  const pods = useAll(cluster.pods)
  const entryPoints = useValue(viewsOf(session).entryPoints)
  const index = useNameIndex()
  const workerIp = useValue(lab)?.machines.find(actsAsWorker)?.ip
  return useMemo(() => {
    const userPods = pods.filter(({ metadata }) => !isSystemNamespace(metadata.namespace))
    return [
      ...[...entryPoints.values()].flatMap(({ kind, urls, ...gate }) =>
        urls.map((value) => ({ value, label: `${kind} ${distinctName(gate, index)}` })),
      ),
      ...services.flatMap((service) => serviceTargets(service, workerIp, index)),
      ...userPods.slice(0, podsMax).flatMap((pod) => {
        const ip = podIp(pod)
        return ip ? [{ value: ip, label: `Pod ${distinctName(pod.metadata, index)}` }] : []
      }),
    ]
  }, [services, pods, entryPoints, workerIp, index])
}

function serviceTargets(
  service: Service,
  workerIp: string | undefined,
  index: NameIndex,
): AddressOption[] {
  const { metadata, spec } = service
  const name = distinctName(metadata, index)
  return (spec?.ports ?? []).flatMap(({ port, nodePort, protocol = 'TCP' }) => {
    if (protocol !== 'TCP') return []
    const suffix = port === 80 ? '' : `:${port}`
    const found = [
      { value: `${metadata.name}.${metadata.namespace}${suffix}`, label: `Service ${name}` },
    ]
    if (nodePort && workerIp) {
      found.push({ value: `${workerIp}:${nodePort}`, label: `Node port of ${name}` })
    }
    for (const host of balancerAddresses(service)) {
      found.push({ value: `${host}${suffix}`, label: `Load balancer of ${name}` })
    }
    return found
  })
}
