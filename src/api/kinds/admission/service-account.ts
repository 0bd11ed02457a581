import type {
  Container,
  Pod,
  PodSpec,
  ServiceAccount,
  Volume,
  VolumeMount,
} from '../../generated/core-v1'
import { put } from '../copy-on-write'
import { MIRROR_POD_ANNOTATION } from '../pod/annotations'

const TOKEN_PATH = '/var/run/secrets/kubernetes.io/serviceaccount'
const VOLUME_PREFIX = 'kube-api-access-'
const tokenExpirationSeconds = 3607
const fileMode = 0o644

/**
 * The name of the ServiceAccount that a pod runs as. Undefined for a mirror pod, which has none.
 */
export function serviceAccountNameOf(pod: Pod): string | undefined {
  if (pod.metadata?.annotations?.[MIRROR_POD_ANNOTATION] !== undefined) return undefined
  return pod.spec?.serviceAccountName || 'default'
}

/**
 * The ServiceAccount admission plugin: sets the account name, mounts the account's token into every
 * container, and copies its image pull secrets to a pod that has none. `volumeSuffix` returns the
 * random suffix of the token volume's name.
 */
export function withServiceAccount(
  pod: Pod,
  account: ServiceAccount,
  volumeSuffix: () => string,
): Pod {
  const name = account.metadata.name
  let spec: PodSpec = { ...pod.spec, serviceAccountName: name, serviceAccount: name }
  const automount =
    spec.automountServiceAccountToken ?? account.automountServiceAccountToken ?? true
  if (automount) spec = withTokenVolume(spec, volumeSuffix)
  if (!spec.imagePullSecrets?.length && account.imagePullSecrets?.length) {
    spec = put(spec, 'imagePullSecrets', account.imagePullSecrets)
  }
  return { ...pod, spec }
}

/** Mounts the service account token volume into every container that has no mount at its path. */
export function withTokenVolume(input: PodSpec, volumeSuffix: () => string): PodSpec {
  const existing = input.volumes?.find(isTokenVolume)
  const name = existing?.name ?? unusedName(input, volumeSuffix)
  const mount: VolumeMount = { name, readOnly: true, mountPath: TOKEN_PATH }
  let needed = false
  const addMounts = (containers: readonly Container[] | undefined) =>
    containers?.map((container) => {
      const mounts = container.volumeMounts ?? []
      if (mounts.some((item) => item.mountPath === TOKEN_PATH)) return container
      needed = true
      return { ...container, volumeMounts: [...mounts, mount] }
    })
  let spec = input
  if (spec.initContainers) spec = put(spec, 'initContainers', addMounts(spec.initContainers))
  if (spec.containers) spec = { ...spec, containers: addMounts(spec.containers) ?? [] }
  if (!needed || existing) return spec
  return { ...spec, volumes: [...(spec.volumes ?? []), { name, projected: TOKEN_SOURCE }] }
}

function isTokenVolume(volume: Volume): boolean {
  return (
    volume.name?.startsWith(VOLUME_PREFIX) === true &&
    (volume.projected?.sources?.some((source) => source.serviceAccountToken !== undefined) ?? false)
  )
}

function unusedName(spec: PodSpec, volumeSuffix: () => string): string {
  for (;;) {
    const name = VOLUME_PREFIX + volumeSuffix()
    if (!spec.volumes?.some((volume) => volume.name === name)) return name
  }
}

const TOKEN_SOURCE: Volume['projected'] = {
  sources: [
    { serviceAccountToken: { expirationSeconds: tokenExpirationSeconds, path: 'token' } },
    { configMap: { name: 'kube-root-ca.crt', items: [{ key: 'ca.crt', path: 'ca.crt' }] } },
    {
      downwardAPI: {
        items: [
          { path: 'namespace', fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.namespace' } },
        ],
      },
    },
  ],
  defaultMode: fileMode,
}
