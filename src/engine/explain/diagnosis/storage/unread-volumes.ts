// Volumes whose files no program reads. Such a pod runs and is ready, so Kubernetes reports nothing.

import type { Pod } from '../../../api/generated/core-v1'
import { isWithin } from '../../../lab/calls/data-directory'
import { mountedFilesOf } from '../../../lab/calls/settings'
import { webServerOf } from '../../../lab/calls/web-servers'
import type { Verdict } from '../../../lab/diagnosis/diagnosis'
import { editDistance } from '../../../std/closest-word'
import { type PodContainer, podContainers } from '../containers/containers'
import { callerOf } from '../containers/variables'
import type { DiagnosisContext } from '../context'
import { remark } from '../verdict'

/** A path that differs from a server's directory by this many letters or fewer is a typo. */
const typoDistanceMax = 2

/** Finds a volume that no container mounts, or pages that are mounted outside the document root. */
export function unreadVolumeRemark(context: DiagnosisContext, pod: Pod): Verdict | undefined {
  if (!pod.spec.volumes?.length) return undefined
  const containers = podContainers(pod)
  const used = containers
    .flatMap(({ spec }) => [...(spec.volumeMounts ?? []), ...(spec.volumeDevices ?? [])])
    .map(({ name }) => name)
  const unmounted = pod.spec.volumes.find(
    ({ name, configMap, secret, persistentVolumeClaim }) =>
      (configMap || secret || persistentVolumeClaim?.claimName) && !used.includes(name),
  )
  if (!unmounted) return containers.map((one) => misplacedPagesRemark(context, one)).find(Boolean)
  const workload = context.workloadOf(pod).metadata.name
  const server = containers.find(({ isInit }) => !isInit)
  const source = context.podSource(pod, [...(server?.path ?? []), 'volumeMounts'])
  return remark({ type: 'unmountedVolume', workload, volume: unmounted.name }, source)
}

/** Finds a web server with its default configuration, whose pages are mounted at another path. */
function misplacedPagesRemark(
  context: DiagnosisContext,
  container: PodContainer,
): Verdict | undefined {
  const { lifecycle, volumeMounts = [] } = container.spec
  const server = webServerOf(container.spec)
  if (!server || server.needs || lifecycle) return undefined
  const { root, web } = server
  const paths = volumeMounts.map(({ mountPath }) => mountPath.replace(/\/+$/, ''))
  const isTouched = (directory: string) =>
    paths.some((path) => isWithin(path, directory) || isWithin(directory, path))
  if ([root, web.config, '/docker-entrypoint.d'].some(isTouched)) return undefined
  const startPage = mountedFilesOf(callerOf(context.objects, container)).find(
    ({ file }) => file === 'index.html',
  )
  const index =
    startPage?.index ?? paths.findIndex((path) => editDistance(path, root) <= typoDistanceMax)
  const mount = volumeMounts[index]
  if (!mount) return undefined
  const places = { server: server.names, root, volume: mount.name, path: mount.mountPath }
  const field = [...container.path, 'volumeMounts', index, 'mountPath']
  return remark({ type: 'pagesElsewhere', ...places }, context.podSource(container.pod, field))
}
