import type {
  ConfigMap,
  KeyToPath,
  Pod,
  Secret,
  Volume,
  VolumeProjection,
} from '../../../api/generated/core-v1'
import { CONFIGMAPS, SECRETS } from '../../../api/resources'
import type { Task } from '../../../sim/task'
import { decodeBase64 } from '../../../std/base64'
import { type Bytes, bytesOf } from '../../../std/bytes'
import { setOwn } from '../../../std/json'
import type { ConfigVolumeFiles } from '../../runtime/cri'
import type { ConfigWatch } from '../config-watch'
import { type DownwardContext, downwardFiles } from '../containers/downward-api'
import { rootCaConfigMap } from './config-volumes'
import { usedVolumesOf } from './managed-volumes'
import type { PodTokens } from './pod-tokens'

/**
 * The files of a pod's config volumes (configMap, secret, downwardAPI and projected). An array
 * instead of a map, to save memory in every pod.
 */
export type ConfigVolumes = readonly ConfigVolumeFiles[]

export interface MountResult {
  /** Undefined if a volume that has no files yet couldn't be set up. */
  readonly volumes: ConfigVolumes | undefined
  /** The `FailedMount` message of each volume that failed. */
  readonly errors: readonly string[]
}

const missingConfigKey = 'configmap references non-existent config key'
const missingSecretKey = 'references non-existent secret key'
const noVolumes: ConfigVolumes = []

interface FileSet {
  readonly files: ConfigVolumeFiles['files']
  readonly modes?: { readonly [path: string]: number }
}

/** The sources from which the files of config volumes are built. */
export interface VolumeSources {
  /**
   * The watch cache of ConfigMaps and Secrets. It must already be subscribed to every object that
   * the pod mounts.
   */
  readonly configs: ConfigWatch
  readonly tokens: PodTokens
  readonly downward: DownwardContext
  /** The cluster's CA certificate: the content of each namespace's `kube-root-ca.crt` ConfigMap. */
  readonly rootCertificate?: string
}

/**
 * Builds the files of a pod's config volumes from ConfigMaps, Secrets, tokens and the downward API,
 * like `SetUp` in Kubernetes' volume plugins. A missing source that is not optional keeps the pod
 * from starting. A volume among the `mounted` ones is returned as it is if its files are unchanged,
 * or can't be built.
 */
export function* mountVolumes(
  sources: VolumeSources,
  pod: Pod,
  mounted = noVolumes,
): Task<MountResult> {
  let volumes: ConfigVolumes = noVolumes
  const errors: string[] = []
  const group = pod.spec.securityContext?.fsGroup
  for (const volume of usedVolumesOf(pod)) {
    const result = yield* volumeFiles(sources, pod, volume)
    const before = mounted.find(({ name }) => name === volume.name)
    if (typeof result === 'string') {
      errors.push(`MountVolume.SetUp failed for volume "${volume.name}" : ${result}`)
      if (!before) return { volumes: undefined, errors }
      volumes = volumes.concat(before)
      continue
    }
    if (!result) continue
    if (before) {
      volumes = volumes.concat(haveSameFiles(before, result) ? before : { ...before, ...result })
      continue
    }
    const { configMap, secret, projected, downwardAPI } = volume
    const mode = (configMap ?? secret ?? projected ?? downwardAPI)?.defaultMode
    const { files, modes } = result
    const plugin = projected
      ? 'projected'
      : secret
        ? 'secret'
        : configMap
          ? 'configmap'
          : 'downward-api'
    volumes = volumes.concat({ name: volume.name, plugin, files, modes, mode, group })
  }
  return { volumes, errors }
}

function haveSameFiles({ files }: FileSet, other: FileSet): boolean {
  const paths = Object.keys(files)
  if (paths.length !== Object.keys(other.files).length) return false
  return paths.every((path) => files[path] === other.files[path])
}

function* volumeFiles(
  from: VolumeSources,
  pod: Pod,
  volume: Volume,
): Task<FileSet | string | undefined> {
  const { secret, projected } = volume
  if (secret) {
    const { secretName: name, ...rest } = secret
    return yield* sourceFiles(from, pod, { secret: { name, ...rest } })
  }
  if (!projected) return yield* sourceFiles(from, pod, volume)
  const files: FileSet['files'] = {}
  let modes: { [path: string]: number } | undefined
  for (const source of projected.sources ?? []) {
    const projection = yield* sourceFiles(from, pod, source)
    if (typeof projection === 'string') return projection
    for (const path of Object.keys(projection?.files ?? {}))
      setOwn(files, path, projection?.files[path])
    if (projection?.modes) modes = { ...modes, ...projection.modes }
  }
  return modes ? { files, modes } : { files }
}

function* sourceFiles(
  { configs, tokens, downward, rootCertificate }: VolumeSources,
  pod: Pod,
  { configMap, secret, downwardAPI, serviceAccountToken }: VolumeProjection,
): Task<FileSet | string | undefined> {
  const { namespace = 'default' } = pod.metadata
  if (configMap) {
    const { name = '' } = configMap
    if (name !== rootCaConfigMap) return yield* configMapFiles(configs, namespace, configMap)
    const files: { readonly [key: string]: Bytes } = rootCertificate
      ? { 'ca.crt': rootCertificate }
      : {}
    return selectItems(files, { items: configMap.items, optional: true }, missingConfigKey)
  }
  if (secret) return yield* secretFiles(configs, namespace, secret)
  if (downwardAPI) {
    const { items = [] } = downwardAPI
    return { files: mapToBytes(downwardFiles(items, pod, downward), bytesOf), ...modesOf(items) }
  }
  if (!serviceAccountToken) return undefined
  const issued = yield* tokens.get(pod, serviceAccountToken)
  return typeof issued === 'string'
    ? issued
    : { files: { [serviceAccountToken.path]: issued.token } }
}

interface Source {
  readonly name?: string
  readonly items?: readonly KeyToPath[]
  readonly optional?: boolean
}

function* configMapFiles(
  configs: ConfigWatch,
  namespace: string,
  source: Source,
): Task<FileSet | string> {
  const { name = '', optional } = source
  const found = yield* configs.read<ConfigMap>({ ref: CONFIGMAPS, namespace, name })
  if (typeof found === 'string') return found
  if (!found) return optional ? { files: {} } : `configmap "${name}" not found`
  const { data = {}, binaryData = {} } = found
  return selectItems(
    { ...mapToBytes(data, bytesOf), ...mapToBytes(binaryData, decodeBase64) },
    source,
    missingConfigKey,
  )
}

function* secretFiles(
  configs: ConfigWatch,
  namespace: string,
  source: Source,
): Task<FileSet | string> {
  const { name = '', optional } = source
  const found = yield* configs.read<Secret>({ ref: SECRETS, namespace, name })
  if (typeof found === 'string') return found
  if (!found) return optional ? { files: {} } : `secret "${name}" not found`
  return selectItems(mapToBytes(found.data ?? {}, decodeBase64), source, missingSecretKey)
}

function mapToBytes(values: { readonly [key: string]: string }, convert: (text: string) => Bytes) {
  const data: { [key: string]: Bytes } = Object.create(null)
  for (const key of Object.keys(values)) data[key] = convert(values[key] as string)
  return data
}

function selectItems(
  data: { readonly [key: string]: Bytes },
  { items, optional }: Source,
  missingKeyMessage: string,
): FileSet | string {
  if (!items) return { files: data }
  const files: { [path: string]: Bytes } = Object.create(null)
  for (const { key, path } of items) {
    const value = data[key]
    if (value !== undefined) files[path] = value
    else if (!optional) return `${missingKeyMessage}: ${key}`
  }
  return { files, ...modesOf(items) }
}

function modesOf(items: readonly { readonly path: string; readonly mode?: number }[]) {
  const withMode = items.filter(({ mode }) => mode !== undefined)
  if (withMode.length === 0) return undefined
  return { modes: Object.fromEntries(withMode.map(({ path, mode }) => [path, mode as number])) }
}
