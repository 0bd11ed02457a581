import { quorumOf } from '#engine/lab/quorum'
import type { LabState } from '#engine/lab/state'
import type { Tone } from '../../kinds/kind'
import { perSession } from '../../session/owners/stores'
import { derive } from '../../session/sources/derive'
import { hidesExplanations, spoilersOf, spoilersStore } from '../../session/teaching/spoilers'

export interface PlaneLabel {
  readonly name: string
  /** Such as "2 of 3 · one more stops it". Undefined while the page hides explanations, as lessons ask about it. */
  readonly note?: string
  readonly isDown?: boolean
  /** True if the control plane works, but a master or an etcd member is down. */
  readonly isAtRisk?: boolean
}

export interface PlaneLabels {
  readonly control: PlaneLabel
  /** What the traffic does while the control plane is down. Otherwise undefined. */
  readonly trafficNote?: { readonly text: string; readonly tone: Tone } | undefined
}

export const NO_QUORUM = 'No quorum'

/** Derives the control plane's label, which shows how many more failures would stop it, or that etcd has no quorum. */
export const planeLabelsOf = perSession(({ page, lab, api }) =>
  derive<PlaneLabels>([lab, api, spoilersStore(page)], () => {
    const name = 'Control plane'
    if (hidesExplanations(spoilersOf(page))) return { control: { name } }
    const state = lab.get()
    const isOutdated = state?.diagnosis?.entries.some(
      ({ type, cause }) => type === 'service' && cause?.type === 'deadEndpoint' && !cause.isRemoved,
    )
    const bypassed = state?.machines.some((one) => one.runsWorkloads) ? 'API' : 'masters'
    const quorum = state && !state.isInferred && api.get().state !== 'starting' && quorumOf(state)
    const control =
      !quorum || quorum.alive >= quorum.needed
        ? { name, note: 'decides', ...(quorum && marginOf(state)) }
        : {
            name: NO_QUORUM,
            note: `etcd: ${quorum.alive} of ${quorum.members}, needs ${quorum.needed}`,
            isDown: true,
          }
    // While visitors' requests fail, the note that traffic doesn't need the masters would look false, so omit it.
    const isFailing = state?.traffic?.some(({ ended }) => ended.failed > 0)
    if (!control.isDown || (isFailing && !isOutdated)) return { control }
    const trafficNote = isOutdated
      ? ({ text: 'Traffic follows outdated rules', tone: 'amber' } as const)
      : ({ text: `Traffic doesn't need the ${bypassed}`, tone: 'green' } as const)
    return { control, trafficNote }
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
