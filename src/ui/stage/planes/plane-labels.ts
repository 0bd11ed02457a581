import { quorumOf } from '../../../lab/quorum'
import type { LabState } from '../../../lab/state'
import type { Rect } from '../../base/rect'
import { perSession } from '../../session/owners/stores'
import { derive } from '../../session/sources/derive'
import { hidesExplanations, spoilersOf, spoilersStore } from '../../session/teaching/spoilers'
import { MARGIN, PHONE_WIDTH, PLANE_LABEL } from '../layout/sizes'
import type { StageLayout } from '../layout/stage-layout'

export interface PlaneLabel {
  readonly name: string
  /** Undefined while the page hides explanations, because lessons ask about what it states. */
  readonly note?: string
  readonly isDown?: boolean
  /** Whether the plane works, but a member is missing. */
  readonly isAtRisk?: boolean
}

export interface PlaneLabels {
  readonly control: PlaneLabel
  readonly traffic: PlaneLabel
}

export const NO_QUORUM = 'No quorum'

/** The labels of the two planes. The upper one reports its margin, and the loss of etcd's quorum. */
export const planeLabelsOf = perSession(({ page, lab, api }) =>
  derive<PlaneLabels>([lab, api, spoilersStore(page)], () => {
    const name = 'Control plane'
    if (hidesExplanations(spoilersOf(page)))
      return { control: { name }, traffic: { name: 'Traffic' } }
    const state = lab.get()
    const isOutdated = state?.diagnosis?.entries.some(
      ({ type, cause }) => type === 'service' && cause?.type === 'deadEndpoint' && !cause.isRemoved,
    )
    const bypassed = state?.machines.some((one) => one.runsWorkloads) ? 'API' : 'masters'
    const traffic = {
      name: 'Traffic',
      note: isOutdated ? 'follows outdated rules' : `doesn't need the ${bypassed}`,
    }
    const quorum = state && !state.isInferred && api.get().state !== 'starting' && quorumOf(state)
    if (!quorum || quorum.alive >= quorum.needed)
      return { control: { name, note: 'decides', ...(quorum && marginOf(state)) }, traffic }
    const note = `etcd: ${quorum.alive} of ${quorum.members}, needs ${quorum.needed}`
    return { control: { name: NO_QUORUM, note, isDown: true }, traffic }
  }),
)

const MARGINS = ['stopped', 'one more stops it', 'two more stop it']

/**
 * Describes how many more failures stop the control plane. etcd needs a majority, and beside an
 * external etcd, one master is enough. Undefined if no member is missing.
 */
function marginOf(state: LabState): PlaneLabel | undefined {
  const masters = state.machines.filter(({ role }) => role === 'master')
  const running = masters.filter(({ power }) => power === 'on').length
  const groups = state.machines.some(({ role }) => role === 'etcd')
    ? [
        { name: 'External etcd', ...quorumOf(state) },
        { name: 'Masters', members: masters.length, alive: running, needed: 1 },
      ]
    : [{ name: 'Control plane', ...quorumOf(state) }]
  const [weakest] = groups
    .filter(({ alive, members }) => alive < members)
    .sort((a, b) => a.alive - a.needed - (b.alive - b.needed))
  if (!weakest) return undefined
  const { name, alive, members, needed } = weakest
  const failures = alive - needed + 1
  const note = `${alive} of ${members} · ${MARGINS[failures] ?? `${failures} more stop it`}`
  return failures > 0 ? { name, note, isAtRisk: true } : { name, note, isDown: true }
}

const ONE_LINE = { width: 70, height: 22 }

/** Returns the room for the traffic plane's label, in its bottom left corner. */
export function trafficLabelRect(layout: StageLayout): Rect {
  const { traffic, density, width, magnification: m, rows } = layout
  if (rows)
    return { ...ONE_LINE, x: layout.width - MARGIN - 2 * ONE_LINE.width - 8, y: rows.foot.y }
  const size = density === 'tight' || width < PHONE_WIDTH ? ONE_LINE : PLANE_LABEL
  const y = traffic.y + traffic.height - (size.height + 4) * m
  return { x: MARGIN, y, width: size.width * m, height: size.height * m }
}
