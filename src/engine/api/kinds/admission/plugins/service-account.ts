import type {
  Container,
  Pod,
  PodSpec,
  ServiceAccount,
  Volume,
  VolumeMount,
} from '../../../generated/core-v1'
import { PODS, SERVICEACCOUNTS } from '../../../resources'
import { mapField, mapItems, put } from '../../copy-on-write'
import { randomSuffix } from '../../generate-name'
import { MIRROR_POD_ANNOTATION } from '../../pod/annotations'
import { type AdmissionAttributes, isCreateOf } from '../attributes'
import type { AdmissionContext, Waiting } from '../context'
import { type AdmissionPlugin, type AdmissionVerdict, forbid, mutated } from '../plugin'

const TOKEN_PATH = '/var/run/secrets/kubernetes.io/serviceaccount'
const VOLUME_PREFIX = 'kube-api-access-'
const tokenExpirationSeconds = 3607
const fileMode = 0o644
const defaultAccountAttempts = 10

/**
 * Sets a pod's account name, mounts the account's token into every container, and copies its image
 * pull secrets to a pod that has none (`plugin/pkg/admission/serviceaccount`).
 */
export const serviceAccount: AdmissionPlugin = {
  name: 'ServiceAccount',
  templateReuse: { dependency: accountOf, forNextPod: renameTokenVolume },
  handles: (target) => isCreateOf(target, PODS),
  mutate(attributes, context) {
    const pod = attributes.object as Pod
    if (pod.metadata.annotations?.[MIRROR_POD_ANNOTATION] !== undefined) return undefined
    const account = accountOf(attributes, context)
    if (account) return mutated(withServiceAccount(pod, account, context))
    return awaitAccount(attributes, context)
  },
}

/** A controller creates a new namespace's default account, so `getServiceAccount` retries that one. */
function* awaitAccount(
  attributes: AdmissionAttributes,
  context: AdmissionContext,
): Waiting<AdmissionVerdict> {
  const pod = attributes.object as Pod
  const name = accountNameOf(pod)
  const intervalMs = name === 'default' ? 100 + context.randomInt(100) : 0
  for (let attempt = 0; intervalMs > 0 && attempt < defaultAccountAttempts; attempt++) {
    yield* attempt === 0 ? context.refresh() : context.sleep(intervalMs)
    const account = accountOf(attributes, context)
    if (account) return mutated(withServiceAccount(pod, account, context))
  }
  const cause = `serviceaccount "${name}" not found`
  return forbid(
    attributes,
    `error looking up service account ${attributes.namespace}/${name}: ${cause}`,
  )
}

const accountNameOf = ({ spec }: Pod): string =>
  spec.serviceAccountName || spec.serviceAccount || 'default'

function accountOf(
  { namespace, object }: AdmissionAttributes,
  context: AdmissionContext,
): ServiceAccount | undefined {
  return context.get(SERVICEACCOUNTS, namespace, accountNameOf(object as Pod))
}

/** Gives the token volume that this plugin added a new random name. */
function renameTokenVolume(spec: PodSpec, sent: PodSpec, context: AdmissionContext): PodSpec {
  const { volumes = [] } = spec
  const added = volumes[sent.volumes?.length ?? 0]
  if (!added) return spec
  const name = unusedName(sent, context)
  const rename = <T extends { readonly name: string }>(items: readonly T[]) =>
    mapItems(items, (item) => (item.name === added.name ? put(item, 'name', name) : item))
  const renameMounts = (containers: readonly Container[]) =>
    mapItems(containers, (container) => mapField(container, 'volumeMounts', rename))
  const next = { ...spec, volumes: rename(volumes), containers: renameMounts(spec.containers) }
  return mapField(next, 'initContainers', renameMounts)
}

function withServiceAccount(pod: Pod, account: ServiceAccount, context: AdmissionContext): Pod {
  const name = account.metadata.name
  let spec: PodSpec = { ...pod.spec, serviceAccountName: name, serviceAccount: name }
  const automount =
    spec.automountServiceAccountToken ?? account.automountServiceAccountToken ?? true
  if (automount) spec = withTokenVolume(spec, context)
  if (!spec.imagePullSecrets?.length && account.imagePullSecrets?.length) {
    spec = put(spec, 'imagePullSecrets', account.imagePullSecrets)
  }
  return { ...pod, spec }
}

/** Mounts the service account token volume into every container that has no mount at its path. */
function withTokenVolume(input: PodSpec, context: AdmissionContext): PodSpec {
  const existing = input.volumes?.find(isTokenVolume)
  const name = existing?.name ?? unusedName(input, context)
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

function unusedName(spec: PodSpec, context: AdmissionContext): string {
  for (;;) {
    const name = VOLUME_PREFIX + randomSuffix((below) => context.randomInt(below))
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
