// Deploys the demo in a running cluster, and removes it when the user's own app arrives.
import { parseAllDocuments } from 'yaml'
import type { Deployment } from '#engine/api/generated/apps-v1'
import type { KubeObject } from '#engine/api/object'
import { deleteDemo, deployDemo } from '#teaching/lessons/demo/deploy'
import { isDemo } from '#teaching/lessons/demo/manifest'
import { visitWhenReady } from '../commands/awaited-visit'
import { runLab } from '../commands/lab'
import { virtualWait } from '../commands/virtual-wait'
import { DEFAULT_VISIT, visitorChoiceStore } from '../commands/visitors'
import { pathOfReference } from '../session/objects/object-path'
import type { Session } from '../session/owners/session'
import { waitFor } from '../session/sources/wait-for'
import type { Incoming } from '../session/work/editor-link'
import { DEMO_KEY, isDemoPod, isOwnWorkload } from './demo-objects'
import { isDemoUsed } from './demo-use'

/** A pod with a finalizer stays, and mustn't hold up the user's Apply. */
const REMOVAL_TIMEOUT_MS = 1000
const WORKLOAD_KIND =
  /^(Pod|Deployment|(Stateful|Daemon|Replica)Set|ReplicationController|(Cron)?Job)$/

export async function deploy(session: Session, replicas?: number): Promise<void> {
  const wait = (micros: number) => virtualWait(session, micros, session.ended)
  await visitWhenReady(session, { perSecond: 0 })
  await session.engine.lab.whenReady()
  await deployDemo(session.engine, { wait, replicas })
}

export const objectsOf = (incoming: Incoming): readonly object[] =>
  typeof incoming === 'string'
    ? parseAllDocuments(incoming).flatMap((one) => one.toJS() ?? [])
    : incoming

/** Whether a dry run creates one of the workloads. A namespace among `objects` doesn't exist yet. */
export async function createsWorkload(
  { engine }: Session,
  objects: readonly Partial<KubeObject>[],
) {
  const added = objects.filter(({ kind }) => kind === 'Namespace').map((one) => one.metadata?.name)
  for (const object of objects.filter(({ kind = '' }) => WORKLOAD_KIND.test(kind))) {
    const written = object.metadata?.namespace
    const namespace = !written || added.includes(written) ? 'default' : written
    const { status, body } = await engine.transport.send<KubeObject>({
      method: 'POST',
      path: pathOfReference({ ...object, namespace, name: '' }),
      query: { dryRun: 'All', fieldValidation: 'Strict' },
      body: { ...object, metadata: { ...object.metadata, namespace } },
    })
    const { apiVersion, metadata } = object
    if (
      status === 201 &&
      apiVersion &&
      metadata?.name &&
      isOwnWorkload({ ...body, metadata } as KubeObject)
    )
      return true
  }
  return false
}

/** Returns the demo's number of replicas before its removal. Undefined if it stays. */
export async function removeUnusedDemo(
  session: Session,
  incoming: readonly object[],
): Promise<number | undefined> {
  const { engine, lab, cluster } = session
  const own = await engine.lab.inspect({ kind: 'userObjects' })
  const { inputs } = await engine.lab.run()
  if (own?.kind !== 'userObjects' || isDemoUsed(own.objects, incoming, inputs)) return undefined
  const demo = own.objects.map(({ live }) => live).filter(isDemo)
  const deployment = demo.find(({ kind }) => kind === 'Deployment') as Deployment | undefined
  if (!deployment) return undefined
  const visitors = visitorChoiceStore(session)
  const hadVisitors = !!lab.get()?.traffic?.length
  const isGone = () =>
    !isDemo(cluster.services.get(DEMO_KEY)) && !cluster.pods.all().some(isDemoPod)
  visitors.setState({ isHeld: true, stopped: [] })
  try {
    await runLab(session, [{ type: 'stopTraffic' }])
    const deletion = deleteDemo(engine, demo)
    await Promise.all([deletion, advanceIfPaused(session, deletion)])
    await waitFor([cluster.services, cluster.pods], isGone, AbortSignal.timeout(REMOVAL_TIMEOUT_MS))
  } finally {
    visitors.setState({ isHeld: false })
    const { awaitedRate = hadVisitors ? DEFAULT_VISIT.perSecond : 0 } = visitors.getState()
    void visitWhenReady(session, { perSecond: awaitedRate })
  }
  return deployment.spec.replicas ?? 1
}

/** An Apply works while the clock is paused, so the deletion that it waits for must too. */
async function advanceIfPaused(session: Session, deletion: Promise<void>): Promise<void> {
  let isDone = false
  void Promise.allSettled([deletion]).then(() => (isDone = true))
  while (!isDone && session.lab.get()?.speed === 0) {
    const [result] = await runLab(session, [{ type: 'advance', by: '50ms' }])
    if (!result?.ok) return
  }
}
