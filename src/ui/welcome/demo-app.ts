// Deploys the demo in a running cluster, and removes it when the user's own app arrives.
import type { Deployment } from '../../api/generated/apps-v1'
import type { Pod, Service } from '../../api/generated/core-v1'
import type { UserObject } from '../../lab/runs/user-objects'
import { deleteDemo, demoUrlOf, deployDemo } from '../../lessons/demo/deploy'
import { demoName, isDemo } from '../../lessons/demo/manifest'
import { runLab } from '../commands/lab'
import { virtualWait } from '../commands/virtual-wait'
import type { Session } from '../session/owners/session'

/** A page that says "welcome to" has no reference. */
const NAME = new RegExp(`(?<![\\w-])${demoName}(?![\\w-]| to\\b)`)

export async function deploy(session: Session, replicas?: number): Promise<void> {
  const wait = (micros: number) => virtualWait(session, micros, session.ended)
  await session.engine.lab.whenReady()
  await deployDemo(session.engine, { wait, replicas })
}

/** Whether the user has changed nothing of the demo but its replicas, and nothing refers to it. */
export function isDemoUnused(objects: readonly UserObject[]): boolean {
  const demo = objects.filter(({ live }) => isDemo(live))
  const service = demo.find(({ live }) => live.kind === 'Service')?.live as Service | undefined
  const traces = [`${demoName.toUpperCase()}_SERVICE_`, service?.spec?.clusterIP]
  return objects.every(({ live, patch }) => {
    if (isDemo(live)) return isOnlyScaled(patch)
    const text = JSON.stringify(live).replaceAll('\\n', ' ')
    return !NAME.test(text) && !traces.some((trace) => trace && text.includes(trace))
  })
}

function isOnlyScaled({ spec, metadata, ...rest }: UserObject['patch']): boolean {
  const { annotations, ...otherMetadata } = (metadata ?? {}) as Pod['metadata']
  const fields = Object.keys({ ...rest, ...(spec as object), ...otherMetadata, ...annotations })
  return fields.every(
    (field) => field === 'replicas' || field.endsWith('/last-applied-configuration'),
  )
}

/** Returns the demo's number of replicas before its removal. Undefined if it stays. */
export async function removeUnusedDemo(session: Session): Promise<number | undefined> {
  const { engine, lab } = session
  const own = await engine.lab.inspect({ kind: 'userObjects' })
  if (own?.kind !== 'userObjects' || !isDemoUnused(own.objects)) return undefined
  const demo = own.objects.map(({ live }) => live).filter(isDemo)
  const deployment = demo.find(({ kind }) => kind === 'Deployment') as Deployment | undefined
  if (!deployment) return undefined
  const urls = demo.map((object) => demoUrlOf(object as Service))
  const streams = lab.get()?.traffic?.filter(({ url }) => urls.includes(url)) ?? []
  await runLab(
    session,
    streams.map(({ name }) => ({ type: 'stopTraffic', name })),
  )
  await deleteDemo(engine, demo)
  return deployment.spec.replicas ?? 1
}
