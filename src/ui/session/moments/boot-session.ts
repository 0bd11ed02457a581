import { hideBoot } from '../../../hosts/engine/booting-client'
import type { EngineClient } from '../../../hosts/engine/client'
import { announce } from '../../base/announce'
import { createClusterStore, type ReflectorFactory, simulatorReflectors } from '../cluster-store'
import { openLabStore } from '../lab-store'
import { MutableSource } from '../mutable-source'
import { createSession, type Session } from '../session'
import type { BootMoment } from './boot-moment'
import { fillTable } from './fill-table'

const LOADING = 'Loading the simulator…'
const INPUT_QUEUED = 'Loading the simulator. Your action runs next.'

/**
 * Opens a session that shows `moment` until its engine, which boots the same spec, has reached it.
 * The user's inputs take effect then.
 */
export function openBootSession(booting: EngineClient, moment: BootMoment): Session {
  const { spec, state, objects } = moment
  const loadingStatus = new MutableSource<string | undefined>(LOADING)
  // The moment was recorded with a paused clock, but a new cluster's clock runs.
  const endState = { ...state, speed: 1, activity: 'playing' } as const
  const engine = hideBoot(booting, endState, () => {
    if (loadingStatus.get() === LOADING) announce(INPUT_QUEUED)
    loadingStatus.set(INPUT_QUEUED)
  })
  void engine.booted.then(() => loadingStatus.set(undefined))
  const lab = openLabStore(engine.lab)
  const live = simulatorReflectors(engine, lab)
  const reflect: ReflectorFactory['reflect'] = (target) => {
    const isRecorded = objects.some(({ kind }) => kind === target.resource.kind)
    if (isRecorded && loadingStatus.get()) fillTable(target, objects)
    return engine.watchWhenBooted(() => live.reflect(target))
  }
  const cluster = createClusterStore({ access: live.access, reflect }, engine.booted)
  return { ...createSession({ engine, lab, cluster, spec, hasPast: false }), loadingStatus }
}
