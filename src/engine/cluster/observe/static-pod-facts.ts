// Reads from a master's kubelet what keeps the static pod of a component from working.

import type { StaticPodFacts } from '../../explain/diagnosis/facts'
import type { ProcessFault } from '../../lab/diagnosis/process-faults'
import type { Kubelet } from '../../node/kubelet/kubelet'
import type { PodReport } from '../../node/kubelet/pod-worker'
import type { Machine } from '../../sim/machine'
import { runtimeOf } from './inspection'
import { programOf } from './programs'

/** The waiting reasons of a container that can't be created. */
const creationFailures = /Image|^CreateContainer/

/** Undefined unless the machine's kubelet and container runtime run. */
export function staticPodFacts(machine: Machine, name: string): StaticPodFacts | undefined {
  const kubelet = programOf<Kubelet>(machine, 'kubelet')
  const runtime = runtimeOf(machine)
  if (!kubelet || !runtime) return undefined
  const { directory, invalidManifests, pods } = kubelet.staticPods()
  const own = pods.filter(({ metadata }) => metadata.name === `${name}-${machine.id}`)
  if (own.length === 0) {
    const invalid = invalidManifests.find(({ path }) => path.includes(name, directory.length))
    const isRenamed = pods.some(({ spec }) => spec.containers[0]?.name === name)
    if (invalid) return { obstacle: { type: 'invalidManifest', ...invalid } }
    return isRenamed ? {} : { obstacle: { type: 'noManifest', directory } }
  }
  // If two manifests have the same name, only one gets a pod worker.
  const [report] = own.flatMap(({ metadata }) => kubelet.podReport(metadata.uid ?? '') ?? [])
  if (!report) return { isNew: true }
  const obstacle = obstacleOf(report)
  const { metadata, spec } = report.pod
  const waits = report.status?.containerStatuses?.map(({ state }) => state?.waiting?.reason) ?? []
  // Only the back-off is left of a pull that failed while the registry was down.
  const isPullDue =
    /ImagePull/.test(waits.join()) &&
    spec.containers.every(({ image = '' }) => runtime.canPull(image))
  if (obstacle && !isPullDue) return { obstacle }
  const isNew = runtime.pod(metadata.uid ?? '').containers.every(({ state }) => state === 'created')
  return { isNew, probeFailure: report.probeFailure }
}

function obstacleOf({ status, mountError }: PodReport): ProcessFault | undefined {
  const containers = [
    ...(status?.initContainerStatuses ?? []),
    ...(status?.containerStatuses ?? []),
  ]
  const errors = containers.map(({ state = {}, lastState }) => {
    if (creationFailures.test(state.waiting?.reason ?? '')) return state.waiting?.message
    const ended = state.running ? undefined : (state.terminated ?? lastState?.terminated)
    return ended?.reason === 'StartError' ? ended.message : undefined
  })
  const message = mountError ?? errors.find(Boolean)
  return message === undefined ? undefined : { type: 'notStarted', message }
}
