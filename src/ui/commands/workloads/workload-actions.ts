import {
  CirclePause,
  CirclePlay,
  Gauge,
  History,
  Minus,
  Package,
  Play,
  Plus,
  RotateCw,
  Scaling,
  Undo2,
} from 'lucide-react'
import type { Deployment } from '#engine/api/generated/apps-v1'
import type { CronJob } from '#engine/api/generated/batch-v1'
import { isRollingOut } from '../../kinds/workloads/deployment'
import type { Session } from '../../session/owners/session'
import type { ObjectAction } from '../action'
import { setDialog } from '../dialog-state'
import { autoscalerOf } from './autoscale'
import { addCallActions } from './call-actions'
import { restartRollout, rollBack, rollbackBlockedReason, runNow, setPaused } from './rollout'
import { replicasCount, stepCount } from './scale'
import { objectOf, replicasOf, shownName, type Workload } from './workload'

const ROLLOUT_KINDS = ['Deployment', 'StatefulSet', 'DaemonSet']

/**
 * The actions for a workload: scale, rollout and pause. Edit and Delete are added by the caller.
 */
export function workloadActions(session: Session, workload: Workload): readonly ObjectAction[] {
  const object = objectOf(session, workload)
  if (!object) return []
  const replicas = replicasOf(session, workload)
  return [
    ...(replicas === undefined ? [] : scaleActions(session, workload, replicas)),
    ...(ROLLOUT_KINDS.includes(workload.kind) ? rolloutActions(session, workload) : []),
    ...pauseActions(session, workload),
    ...addCallActions(session, object),
  ]
}

function scaleActions(session: Session, workload: Workload, replicas: number): ObjectAction[] {
  const name = shownName(session, workload)
  const fewer = Math.max(0, replicas - 1)
  return [
    {
      id: 'scale-up',
      label: `Scale ${name} to ${replicas + 1}`,
      icon: Plus,
      section: 'scale',
      primary: true,
      run: () => stepCount(session, replicasCount(session, workload), { step: 1 }),
    },
    {
      id: 'scale-down',
      label: `Scale ${name} to ${fewer}`,
      icon: Minus,
      section: 'scale',
      primary: true,
      disabled: replicas === 0 ? 'No replicas' : undefined,
      run: () => stepCount(session, replicasCount(session, workload), { step: -1 }),
    },
    {
      id: 'scale',
      label: `Scale ${name} to…`,
      icon: Scaling,
      section: 'scale',
      run: () => setDialog(session.page, { kind: 'scale', workload }),
    },
    {
      id: 'autoscale',
      label: `Autoscale ${name}…`,
      icon: Gauge,
      section: 'scale',
      disabled: autoscalerOf(session, workload) && 'Already has an autoscaler',
      run: () => setDialog(session.page, { kind: 'autoscale', workload }),
    },
  ]
}

function rolloutActions(session: Session, workload: Workload): ObjectAction[] {
  const name = shownName(session, workload)
  const rollbackBlocked = rollbackBlockedReason(session, workload)
  // During a rollout, Roll back replaces Restart as the primary action.
  const isInProgress =
    workload.kind === 'Deployment' && isRollingOut(objectOf(session, workload) as Deployment)
  return [
    {
      id: 'set-image',
      label: `Set image of ${name}…`,
      icon: Package,
      section: 'scale',
      common: true,
      run: () => setDialog(session.page, { kind: 'set-image', workload }),
    },
    {
      id: 'restart',
      label: `Restart ${name}`,
      icon: RotateCw,
      section: 'scale',
      primary: !isInProgress || rollbackBlocked !== undefined,
      common: true,
      disabled: pausedReason(session, workload),
      run: () => void restartRollout(session, workload),
    },
    {
      id: 'roll-back',
      label: `Roll back ${name}`,
      icon: Undo2,
      section: 'scale',
      primary: isInProgress && rollbackBlocked === undefined,
      common: true,
      disabled: rollbackBlocked,
      run: () => void rollBack(session, workload),
    },
    {
      id: 'revisions',
      label: `Revisions of ${name}…`,
      icon: History,
      section: 'scale',
      run: () => setDialog(session.page, { kind: 'revisions', workload }),
    },
  ]
}

function pausedReason(session: Session, workload: Workload): string | undefined {
  const isPaused = (objectOf(session, workload) as Deployment | undefined)?.spec?.paused === true
  return isPaused ? 'Rollout is paused' : undefined
}

const PAUSE_LABELS: { readonly [kind: string]: readonly [pause: string, resume: string] } = {
  Deployment: ['Pause rollout of', 'Resume rollout of'],
  Job: ['Suspend', 'Resume'],
  CronJob: ['Suspend', 'Resume'],
}

function pauseActions(session: Session, workload: Workload): ObjectAction[] {
  const labels = PAUSE_LABELS[workload.kind]
  if (!labels) return []
  const { spec } = objectOf(session, workload) as CronJob & Deployment
  const isStopped = spec?.paused === true || spec?.suspend === true
  const actions: ObjectAction[] = [
    {
      id: isStopped ? 'resume' : 'pause',
      label: `${labels[isStopped ? 1 : 0]} ${shownName(session, workload)}`,
      icon: isStopped ? CirclePlay : CirclePause,
      section: 'scale',
      run: () => void setPaused(session, workload, !isStopped),
    },
  ]
  if (workload.kind !== 'CronJob') return actions
  const run: ObjectAction = {
    id: 'run-now',
    label: `Run ${shownName(session, workload)} now`,
    icon: Play,
    section: 'scale',
    primary: true,
    run: () => void runNow(session, workload),
  }
  return [run, ...actions]
}
