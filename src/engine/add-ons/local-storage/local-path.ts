// Rancher's `LocalPathProvisioner`. A helper pod on the volume's node runs the ConfigMap's scripts.

import type { Pod } from '../../api/generated/core-v1'
import { ignoredOptions } from '../../api/machinery/not-simulated'
import { NODES, PODS } from '../../api/resources'
import { capacityBytes, requestedBytes } from '../../api/storage/claims'
import { isAlreadyExists, isNotFound } from '../../client/result'
import { recordComponentGap } from '../../sim/notices'
import { type Task, wait } from '../../sim/task'
import { seconds } from '../../sim/time'
import { refusedGap } from '../../std/gap'
import { parseYaml } from '../../std/yaml-text'
import type { LocalProvisioner, ProvisionerPod, VolumeRequest } from './controller'

const nodeAnnotation = 'local.path.provisioner/selected-node'
const otherNodes = 'DEFAULT_PATH_FOR_NON_LISTED_NODES'
const helperTimeoutSeconds = 120
const healthPort = 8080

interface Directory {
  readonly name: string
  readonly node: string
  readonly path: string
  readonly sizeBytes: number
}

export function localPathProvisioner(pod: ProvisionerPod): LocalProvisioner {
  const http = () => ({ status: 200, headers: {}, body: '' })
  pod.context.network.listen(healthPort, 1, { name: 'local-path-provisioner', http })
  return {
    name: flag(pod, 'provisioner-name') ?? 'rancher.io/local-path',
    provision: (request) => provision(pod, request),
    *delete(volume) {
      const { name, annotations } = volume.metadata
      const node = annotations?.[nodeAnnotation]
      const { path } = volume.spec.hostPath ?? volume.spec.local ?? {}
      if (!node || !path) return `failed to delete volume ${name}: cannot find affinited node`
      const found = yield* pod.client.get(NODES, { name: node })
      if (!found.ok && isNotFound(found.error)) return undefined
      return yield* runHelper(pod, 'delete', { name, node, path, sizeBytes: capacityBytes(volume) })
    },
  }
}

function flag({ context }: ProvisionerPod, name: string): string | undefined {
  const words = context.args.flatMap((arg) => arg.split('='))
  return words.find((_, index) => words[index - 1] === `--${name}`)
}

/** Parses a file of the mounted ConfigMap. Undefined if it is missing or malformed. */
function readConfig<T>({ context }: ProvisionerPod, name: string): Partial<T> | undefined {
  const text = context.files.read(`/etc/config/${name}`)
  const parsed = text.ok ? parseYaml(text.value) : text
  return parsed.ok ? (parsed.value as Partial<T>) : undefined
}

function* provision(pod: ProvisionerPod, { name, claim, storageClass, node }: VolumeRequest) {
  if (claim.spec.selector) return 'claim.Spec.Selector is not supported'
  if (claim.spec.accessModes?.some((mode) => mode.endsWith('Many')))
    return 'NodePath only supports ReadWriteOnce and ReadWriteOncePod (1.22+) access modes'
  if (!node) return 'configuration error, no node was specified'
  const found = yield* pod.client.get(NODES, { name: node })
  if (!found.ok) return `failed to get target node: ${found.error.message}`
  const paths = pathsOn(pod, node)
  if (typeof paths === 'string') return paths
  const { parameters = {} } = storageClass
  const { nodePath = paths[0], nodeAffinityKey: key = 'kubernetes.io/hostname' } = parameters
  if (!paths.includes(nodePath)) return `config doesn't contain path ${nodePath} on node ${node}`
  const patterns = Object.keys(parameters).filter((one) => /Pattern$/.test(one))
  const gap = ignoredOptions(patterns, undefined, 'field')
  if (gap) pod.log.infoLine(recordComponentGap(pod.env, gap))
  const { metadata } = claim
  const path = `${nodePath}/${name}_${metadata.namespace}_${metadata.name}`.replace('//', '/')
  const sizeBytes = requestedBytes(claim)
  const error = yield* runHelper(pod, 'create', { name, node, path, sizeBytes })
  if (error) return error
  const type =
    metadata.annotations?.volumeType ?? storageClass.metadata.annotations?.defaultVolumeType
  const onNode = { key, operator: 'In', values: [found.value.metadata.labels?.[key] ?? node] }
  const spec = {
    ...(type === 'local' ? { local: { path } } : { hostPath: { path, type: 'DirectoryOrCreate' } }),
    nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [onNode] }] } },
  }
  return { annotations: { [nodeAnnotation]: node }, spec }
}

/** Returns the directories that config.json allows on a node, or an error message. */
function pathsOn(pod: ProvisionerPod, node: string): readonly unknown[] | string {
  const map = readConfig<{ nodePathMap: unknown }>(pod, 'config.json')?.nodePathMap
  if (!Array.isArray(map) || map.length === 0)
    return recordComponentGap(
      pod.env,
      refusedGap(
        'field',
        'config.json',
        'Kubarium simulates only a config.json with a nodePathMap',
      ),
    )
  const entry = map.find((one) => one?.node === node) ?? map.find((one) => one?.node === otherNodes)
  if (!entry) return `config doesn't contain node ${node}, and no ${otherNodes} available`
  return entry.paths?.[0] ? [...entry.paths] : `no local path available on node ${node}`
}

/** Returns an error message unless the helper pod succeeds. */
function* runHelper(
  pod: ProvisionerPod,
  action: 'create' | 'delete',
  directory: Directory,
): Task<string | undefined> {
  const { env, client, context, log } = pod
  const { name, node, path } = directory
  const failed = `failed to ${action} volume ${name}`
  const metadata = { namespace: context.pod.namespace, name: `helper-pod-${action}-${name}` }
  const spec = helperSpec(pod, action === 'create' ? 'setup' : 'teardown', directory)
  const created = yield* client.create(PODS, { metadata, spec })
  if (!created.ok && !isAlreadyExists(created.error)) return `${failed}: ${created.error.message}`
  let isDone = false
  for (let second = 0; second < helperTimeoutSeconds && !isDone; second++) {
    yield* wait(env.clock.sleep(seconds(1), 'local-path.helper'))
    const found = yield* client.get(PODS, metadata)
    if (!found.ok) return `${failed}: ${found.error.message}`
    isDone = found.value.status?.phase === 'Succeeded'
  }
  yield* client.delete(PODS, metadata)
  if (!isDone) return `${failed}: create process timeout after ${helperTimeoutSeconds} seconds`
  log.infoLine(`Volume ${name} has been ${action}d on ${node}:${path}`)
  return undefined
}

function helperSpec(pod: ProvisionerPod, script: string, { node, path, sizeBytes }: Directory) {
  const template = readConfig<Pod>(pod, 'helperPod.yaml')?.spec
  const parent = path.slice(0, path.lastIndexOf('/') + 1)
  const variables = { VOL_DIR: path, VOL_MODE: 'Filesystem', VOL_SIZE_BYTES: `${sizeBytes}` }
  const container = {
    ...template?.containers?.[0],
    command: ['/bin/sh', `/script/${script}`],
    args: ['-p', path, '-s', `${sizeBytes}`, '-m', variables.VOL_MODE],
    env: Object.entries(variables).map(([name, value]) => ({ name, value })),
    volumeMounts: [
      { name: 'script', mountPath: '/script' },
      { name: 'data', mountPath: parent },
    ],
  }
  const volumes = [
    { name: 'data', hostPath: { path: parent, type: 'DirectoryOrCreate' } },
    { name: 'script', configMap: { name: flag(pod, 'configmap-name') ?? 'local-path-config' } },
  ]
  return { ...template, nodeName: node, restartPolicy: 'Never', containers: [container], volumes }
}
