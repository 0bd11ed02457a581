// Asks the API server whether it would create a manifest's objects once their old versions are gone.

import type { Service } from '#engine/api/generated/core-v1'
import type { Status } from '#engine/api/generated/meta-v1'
import { chargeQuotas } from '#engine/api/kinds/admission/plugins/resource-quota'
import type { KubeObject } from '#engine/api/object'
import type { ObjectOutcome } from '#engine/client/connection'
import { isSuccess } from '../../commands/requests'
import { findListed } from '../../session/objects/listed-objects'
import {
  type PathParts,
  partsOfPath,
  pathOf,
  resourceOfPath,
} from '../../session/objects/object-path'
import type { Session } from '../../session/owners/session'
import { actingUserStore } from '../../session/work/acting-user'
import type { EditorMessage } from './message'
import { problemsOf } from './problems'
import type { ApplyPlan } from './submit'

interface DryRun extends Pick<ApplyPlan, 'objects' | 'locate'> {
  /** The outcomes of a dry-run Apply, which give each object's API path. */
  readonly outcomes: readonly ObjectOutcome[]
}

/** Returns the errors of the manifest's objects that would replace those in `deleted`. */
export async function checkCreation(
  session: Session,
  deleted: readonly KubeObject[],
  { objects, locate, outcomes }: DryRun,
): Promise<readonly EditorMessage[]> {
  const paths = new Set(deleted.map(pathOf))
  const failed: ObjectOutcome[] = []
  for (const { index, name, path = '' } of outcomes) {
    const manifest = objects[index]?.value as KubeObject | undefined
    const failure = manifest && paths.has(path) && (await tryCreation(session, path, manifest))
    if (failure) failed.push({ index, name, failure })
  }
  const problems = await problemsOf(failed, objects)
  const ranges = await locate(problems.map(({ location }) => location))
  return problems.map(({ text, typo }, at) => ({ tone: 'bad', text, typo, range: ranges[at] }))
}

/** Returns the API server's refusal. Undefined if only the old object is in the way. */
async function tryCreation(
  session: Session,
  path: string,
  manifest: KubeObject,
): Promise<Partial<Status> | undefined> {
  const { cluster, engine } = session
  const parts = partsOfPath(path) as PathParts
  const { namespace } = parts
  const object = {
    ...manifest,
    metadata: { ...manifest.metadata, ...(namespace && { namespace }) },
  }
  const old = findListed(cluster, object)
  const { actingAs: impersonate } = actingUserStore(session).getState()
  const response = await engine.transport.send({
    method: 'POST',
    path: path.slice(0, path.lastIndexOf('/')),
    query: { dryRun: 'All', fieldValidation: 'Strict' },
    body: old?.kind === 'Service' ? withoutAddressesOf(old as Service, object as Service) : object,
    ...(impersonate && { impersonate }),
  })
  const status = response.body as Partial<Status>
  if (isSuccess(response)) return undefined
  // The API server checks the name and the quotas last, and its quotas still count the old object.
  const isOldInTheWay =
    status.reason === 'AlreadyExists' || status.message?.includes('exceeded quota')
  if (!isOldInTheWay) return { ...status, code: response.status }
  const quotas = cluster.resourceQuotas.all().filter((one) => one.metadata.namespace === namespace)
  const ref = resourceOfPath(parts, object.kind ?? '')
  const charge = chargeQuotas(quotas, { ref, object, old, now: 0 })
  // Any other reason is about a missing request, which a LimitRange may fill in.
  const isExceeded = !charge.ok && charge.reason.startsWith('exceeded quota')
  return isExceeded ? { code: 403, message: charge.reason } : undefined
}

/** Leaves out the cluster IP and the node ports that the old Service has, because it will free them. */
function withoutAddressesOf(old: Service, service: Service): Service {
  const freed = new Set(old.spec.ports?.map(({ nodePort }) => nodePort))
  const ports = service.spec.ports?.map(({ nodePort, ...port }) =>
    freed.has(nodePort) ? port : { ...port, nodePort },
  )
  const { clusterIP, clusterIPs: _, ...spec } = service.spec
  const keepsAddress = clusterIP === old.spec.clusterIP && clusterIP !== 'None'
  return { ...service, spec: { ...(keepsAddress ? spec : service.spec), ports } }
}
