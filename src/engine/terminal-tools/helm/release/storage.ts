// Keeps each revision of a release in a Secret: Helm's `storage.Storage` with `driver.Secrets`.

import type { Labels } from '../../../api/machinery/selectors'
import { resourcePath } from '../../../api/object'
import { SECRETS } from '../../../api/resources'
import type { Task } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { decodeBase64, encodeBase64 } from '../../../std/base64'
import type { HelmCall } from '../call'
import { HelmError } from '../chart/error'
import { failureOf, inContext } from '../errors'
import { decodeRelease, encodeRelease } from './encoding'
import { releaseNameError } from './name'
import type { Release, ReleaseStatus } from './release'

export const systemLabels = ['name', 'owner', 'status', 'version', 'createdAt', 'modifiedAt']
export const notFound = 'release: not found'

/** Returns the labels of `--labels`, without those that the value `null` unsets. */
export const userLabels = (labels: Labels): Labels =>
  Object.fromEntries(
    Object.entries(labels).filter(
      ([key, value]) => !systemLabels.includes(key) && value !== 'null',
    ),
  )

/**
 * Returns the records in a namespace, or in all for `''`, by ascending revision. Like Helm, it skips
 * a corrupt record. Unlike Helm, it warns about that.
 */
export function* listRevisions(call: HelmCall, namespace: string, name?: string): Task<Release[]> {
  const labelSelector = name === undefined ? 'owner=helm' : `name=${name},owner=helm`
  const context = name === undefined ? 'list: failed to list' : 'query: failed to query with labels'
  const secrets = yield* inContext(context, call.client.list(SECRETS, namespace, { labelSelector }))
  const releases: Release[] = []
  for (const { metadata, data } of secrets) {
    const record = decodeRelease(decodeBase64(data?.release ?? ''))
    if (typeof record !== 'string') releases.push({ ...record, labels: metadata.labels ?? {} })
    else {
      const fix = `kubectl delete secret ${metadata.name} -n ${metadata.namespace}`
      yield* call.log('WARN', 'failed to decode release', { error: record, fix })
    }
  }
  return releases.sort((a, b) => a.version - b.version)
}

/** Returns a release's revisions, oldest first. Empty if there is no such release. */
export function* readHistory(call: HelmCall, name: string): Task<Release[]> {
  yield* call.serverVersion()
  if (releaseNameError(name)) throw new HelmError(`release name is invalid: ${name}`)
  return yield* listRevisions(call, call.namespace, name)
}

/** Returns the release that the first operand names, at `--revision` or else at its last one. */
export function* readRelease(call: HelmCall): Task<Release> {
  const history = yield* readHistory(call, call.args[0] as string)
  const revision = call.flags.has('revision') ? call.flags.number('revision') : 0
  const release = history.findLast(({ version }) => revision <= 0 || version === revision)
  if (!release) throw new HelmError(notFound)
  return revision > 0 ? { ...release, labels: userLabels(release.labels) } : release
}

/** Stores a new revision. First it trims `history` to `--history-max`, except the deployed one. */
export function* createRevision(
  call: HelmCall,
  release: Release,
  history: readonly Release[] = [],
): Task<void> {
  const max = Number(call.settings.HELM_MAX_HISTORY)
  if (max > 0 && history.length >= max) {
    const deployed = history.findLast(isDeployed)
    const removable = history.filter((revision) => revision !== deployed)
    yield* deleteRevisions(call, removable.slice(0, history.length - max + 1))
  }
  const path = resourcePath(SECRETS, { namespace: call.namespace })
  const body = secretOf(call, release, 'createdAt')
  const error = yield* failureOf(call.client.request({ method: 'POST', path, body }))
  if (error?.endsWith('already exists')) throw new HelmError('release: already exists')
  if (error) throw new HelmError(`create: failed to create: ${error}`)
}

/** Stores a changed record. A failure is only logged, because the cluster has already changed. */
export function* updateRevision(call: HelmCall, release: Release): Task<void> {
  const body = secretOf(call, release, 'modifiedAt')
  const error = yield* failureOf(
    call.client.request({ method: 'PUT', path: secretPath(call, release), body }),
  )
  if (error) yield* call.log('WARN', 'failed to update release', { name: release.name, error })
}

export function setStatus(
  call: HelmCall,
  release: Release,
  { status, description }: { status: ReleaseStatus; description?: string },
): Task<void> {
  release.info.status = status
  if (description) release.info.description = description
  return updateRevision(call, release)
}

export const isDeployed = ({ info }: Release): boolean => info.status === 'deployed'

export function* supersede(call: HelmCall, releases: readonly Release[]): Task<void> {
  for (const release of releases) yield* setStatus(call, release, { status: 'superseded' })
}

export function* deleteRevisions(call: HelmCall, releases: readonly Release[]): Task<void> {
  for (const release of releases) {
    yield* call.client.request({ method: 'DELETE', path: secretPath(call, release) })
  }
}

const secretName = ({ name, version }: Release) => `sh.helm.release.v1.${name}.v${version}`

const secretPath = ({ namespace }: HelmCall, release: Release) =>
  resourcePath(SECRETS, { namespace, name: secretName(release) })

function secretOf(call: HelmCall, release: Release, timeLabel: 'createdAt' | 'modifiedAt') {
  const labels = {
    ...release.labels,
    [timeLabel]: String(Math.floor(call.env.now() / seconds(1))),
    name: release.name,
    owner: 'helm',
    status: release.info.status,
    version: String(release.version),
  }
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: secretName(release), labels },
    type: 'helm.sh/release.v1',
    data: { release: encodeBase64(encodeRelease(release)) },
  }
}
