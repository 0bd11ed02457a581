import { useMemo } from 'react'
import type { PullState } from '../../../lab/state'
import type { LabTimer } from '../../kinds/kind'
import { CountdownRing, TimerRing } from '../../marks/countdown'
import { PodIcon, ProgressRing } from '../../marks/pod-icon'
import { derive } from '../../session/derive'
import { useValue } from '../../session/hooks'
import { useSession } from '../../session/session'
import type { BoardPod } from './pod-board'

interface Props {
  readonly entry: BoardPod
  /** A deadline that only the lab knows. */
  readonly timer?: LabTimer
  readonly size: number
}

/** A pod's state as a sign: a ring fills while its image comes, or empties towards a deadline. */
export function PodSign({ entry, timer, size }: Props) {
  const { view } = entry
  if (view.countdown) return <CountdownRing view={view} countdown={view.countdown} />
  if (timer && view.state !== 'ready' && view.state !== 'creating') {
    return (
      <TimerRing timer={timer}>
        <PodIcon view={view} size={9} />
      </TimerRing>
    )
  }
  if (view.state === 'creating') return <PullRing entry={entry} size={size} />
  return <PodIcon view={view} size={size} />
}

const STEPS = 40
/** Of the ring, what is filled before a first byte has come. */
const BEGUN = 0.06

/** While an image is pulled the ring shows how much of it has come; then how many containers run. */
function PullRing({ entry, size }: { readonly entry: BoardPod; readonly size: number }) {
  const { lab } = useSession()
  const { pod, view, place } = entry
  const source = useMemo(
    () =>
      derive([lab], () => {
        const state = lab.get()
        const pulls = state?.machines.find(({ id }) => id === place)?.pulls ?? []
        const images = (pod.spec?.containers ?? []).map(({ image }) => image ?? '')
        const pull = pulls.find(({ image }) => images.some((one) => sameImage(one, image)))
        if (!state || !pull) return undefined
        return Math.round(partOf(pull, state.time) * STEPS) / STEPS
      }),
    [lab, pod, place],
  )
  const pulled = useValue(source)
  if (pulled === undefined) return <PodIcon view={view} size={size} />
  return <ProgressRing part={Math.max(BEGUN, pulled)} size={size} />
}

/** A registry that is silent may never send the rest. */
function partOf({ startedAt, endsAt }: PullState, time: number): number {
  if (endsAt === undefined) return 0
  return Math.min(1, Math.max(0, (time - startedAt) / Math.max(1, endsAt - startedAt)))
}

/** `nginx:1.27` is `docker.io/library/nginx:1.27` in full. */
function sameImage(short: string, full: string): boolean {
  return full === short || full.endsWith(`/${short}`)
}
