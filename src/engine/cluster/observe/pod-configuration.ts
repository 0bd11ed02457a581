// Reads a pod's variables and config volumes from the runtime's records, so no container wakes up.
import type {
  ConfigMount,
  ConfigurationInspection,
  ConfigurationRequest,
} from '../../lab/inspections/configuration'
import type { ClusterSpec } from '../../lab/spec/spec'
import type { Kubelet } from '../../node/kubelet/kubelet'
import type { ContainerMount } from '../../node/runtime/cri'
import { tokenDirectory } from '../../node/runtime/mount-points'
import type { Simulation } from '../../sim/simulation'
import { locatePod, runtimeOf, runtimeUidOf, storedPod } from './inspection'
import { programOf } from './programs'

function configMounts(mounts: readonly ContainerMount[] = []): readonly ConfigMount[] {
  return mounts.flatMap(({ path, subPath, configVolume }) => {
    if (!configVolume || path === tokenDirectory) return []
    const { files, directories = [] } = configVolume
    const texts = Object.entries(files).filter(
      (file): file is [string, string] => typeof file[1] === 'string',
    )
    return { path, subPath, files: Object.fromEntries(texts), directories }
  })
}

/** Undefined if no running container runtime has the pod. */
export function inspectConfiguration(
  sim: Simulation,
  spec: ClusterSpec,
  { namespace, name }: ConfigurationRequest,
): ConfigurationInspection | undefined {
  const uid = runtimeUidOf(storedPod(sim, spec, `${namespace}/${name}`))
  const location = locatePod(sim, namespace, name, uid)
  // A leftover pod of the same name has values of its own.
  const isSamePod = location && (uid === undefined || location.uid === uid)
  const runtime = isSamePod && runtimeOf(location.machine)
  if (!runtime) return undefined
  const runs = runtime.pod(location.uid).containers
  const latest = new Map(runs.map(({ config }) => [config.name, config]))
  const containers = [...latest.values()].map(({ name, env, mounts }) => {
    const running = runtime.runningContainer(location.uid, name)
    return {
      name,
      isRunning: running !== undefined,
      env: running?.config.env ?? env,
      mounts: configMounts(running?.currentMounts ?? mounts),
    }
  })
  const kubelet = programOf<Kubelet>(location.machine, 'kubelet')?.configSummary(location.uid)
  return { kind: 'configuration', containers, kubelet }
}
