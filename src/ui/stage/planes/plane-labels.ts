import { quorumOf } from '../../../lab/quorum'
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
}

export interface PlaneLabels {
  readonly control: PlaneLabel
  readonly traffic: PlaneLabel
}

/** The labels of the two planes. The upper one reports the loss of etcd's quorum. */
export const planeLabelsOf = perSession(({ page, lab, api }) =>
  derive<PlaneLabels>([lab, api, spoilersStore(page)], () => {
    const name = 'Control plane'
    if (hidesExplanations(spoilersOf(page)))
      return { control: { name }, traffic: { name: 'Traffic' } }
    const state = lab.get()
    const isOutdated = state?.diagnosis?.entries.some(
      ({ type, cause }) => type === 'service' && cause?.type === 'deadEndpoint' && !cause.isRemoved,
    )
    const traffic = {
      name: 'Traffic',
      note: isOutdated ? 'follows outdated rules' : "doesn't need the masters",
    }
    const quorum = state && !state.isInferred && api.get().state !== 'starting' && quorumOf(state)
    if (!quorum || quorum.alive >= quorum.needed)
      return { control: { name, note: 'decides' }, traffic }
    const note = `etcd: ${quorum.alive} of ${quorum.members}, needs ${quorum.needed}`
    return { control: { name: 'No quorum', note, isDown: true }, traffic }
  }),
)

const ONE_LINE = { width: 70, height: 22 }

/** Returns the room for the traffic plane's label, in its bottom left corner. */
export function trafficLabelRect(layout: StageLayout): Rect {
  const { traffic, density, width, magnification: m, rows } = layout
  if (rows) return { ...ONE_LINE, x: traffic.x + 4, y: rows.foot.y }
  const size = density === 'tight' || width < PHONE_WIDTH ? ONE_LINE : PLANE_LABEL
  const y = traffic.y + traffic.height - (size.height + 4) * m
  return { x: MARGIN, y, width: size.width * m, height: size.height * m }
}
