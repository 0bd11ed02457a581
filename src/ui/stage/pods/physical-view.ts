import type { Pod } from '#engine/api/generated/core-v1'
import type { PhysicalPod } from '#engine/lab/state'
import type { PodView } from '../../kinds/pod/state'

/**
 * Returns a pod's state on its machine for the X-ray, which may differ from what the API reports.
 * `reported` is undefined if the API has no such pod, and `actual` is undefined if the machine has
 * none.
 */
export function physicalView(
  reported: PodView | undefined,
  actual: PhysicalPod | undefined,
): PodView {
  if (!actual) return notOnMachineView(reported!)
  const { running, containers } = actual
  const count = `${running} of ${containers} container${containers === 1 ? '' : 's'}`
  if (!reported) {
    return {
      state: running > 0 ? 'running' : 'unknown',
      word: 'Not in the API',
      sentence: `On its machine ${count} run, but the API doesn't list this pod.`,
      restarts: 0,
    }
  }
  const runs = running === containers && containers > 0
  const ready = reported.state === 'ready' || reported.state === 'running'
  if (runs === ready) return reported
  return {
    ...reported,
    state: runs ? 'running' : 'creating',
    word: runs ? 'Still running' : 'Not running',
    sentence: `On its machine ${count} run. The API reports ${reported.word}.`,
    countdown: undefined,
    progress: containers > 0 ? running / containers : 0,
  }
}

function notOnMachineView(reported: PodView): PodView {
  if (
    reported.state === 'unscheduled' ||
    reported.state === 'succeeded' ||
    reported.state === 'failed'
  ) {
    return reported
  }
  return {
    ...reported,
    state: 'unknown',
    word: 'Not on the machine',
    sentence: `The API reports ${reported.word}, but the machine has no such pod.`,
    countdown: undefined,
  }
}

/** Builds a minimal Pod object for a pod that exists on a machine but not in the API. */
export function machineOnlyPod({ uid, namespace, name, ip }: PhysicalPod, machine: string): Pod {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { uid, namespace, name },
    spec: { nodeName: machine, containers: [] },
    status: { phase: 'Running', podIP: ip },
  }
}
