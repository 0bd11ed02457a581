import { type KubeObject, keyOf } from '#engine/api/object'
import { watchAfter } from '#hosts/worker/delayed-transport'
import type { WaitingClient } from '#hosts/worker/waiting-client'
import { openLabStore } from '../engine/lab-store'
import {
  createClusterStore,
  type ReflectorFactory,
  type ReflectorTarget,
  simulatorReflectors,
} from '../objects/cluster-store'
import { serveDownloads } from '../open-session'
import type { Page } from '../owners/page'
import { Session, type SessionParts } from '../owners/session'
import { MutableSource } from '../sources/mutable-source'

/** Returns the `loadingStatus` for a moment from the build, whose engine has yet to be downloaded. */
export function trackLoading(engine: WaitingClient): MutableSource<string | undefined> {
  const status = new MutableSource<string | undefined>('Loading the simulator…')
  const clear = () => status.set(undefined)
  engine.whenLive.then(clear, clear)
  return status
}

/** Opens a session whose tables have the recorded objects, until its engine is live. */
export function openWaitingSession(
  page: Page,
  engine: WaitingClient,
  parts: Pick<SessionParts, 'hasPast' | 'loadingStatus'>,
): Session {
  const { spec, objects, kinds } = engine.moment
  const lab = openLabStore(engine.lab)
  const live = simulatorReflectors(engine, lab)
  const reflect: ReflectorFactory['reflect'] = (target) => {
    const isRecorded = kinds?.includes(target.resource.kind) ?? true
    if (isRecorded && !engine.isLive) fillTable(target, objects)
    return watchAfter(engine.whenLive, () => live.reflect(target))
  }
  // The build records none of the lazy tables' kinds, so their code waits for the engine.
  const cluster = createClusterStore({ access: live.access, reflect }, kinds && engine.whenLive)
  return serveDownloads(new Session({ ...parts, page, engine, lab, cluster, spec }))
}

/** Gives a reflector's sink those of the recorded objects that its list would return. */
function fillTable<T extends KubeObject>(
  { resource, only, sink, onHealth }: ReflectorTarget<T>,
  objects: readonly KubeObject[],
): void {
  const selected = objects.filter(
    ({ kind, apiVersion = '', metadata }) =>
      kind === resource.kind &&
      (apiVersion.split('/').at(-2) ?? '') === resource.group &&
      (!only?.namespace || metadata.namespace === only.namespace) &&
      (!only?.name || metadata.name === only.name),
  )
  for (const object of selected) sink.put(object as T)
  sink.retain(new Set(selected.map(keyOf)))
  onHealth?.({ state: 'live' })
}
