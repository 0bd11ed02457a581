import type { Lease } from '../../api/generated/coordination-v1'
import { parseTime } from '../../api/machinery/time'
import { writeOf } from '../../client/causes'
import type { Stories } from '../../explain/stories/stories'
import type { ControllerInspection } from '../../lab/inspections/inspection'
import type { CauseStep, StepObject } from '../../sim/causes'
import { minutes } from '../../sim/time'
import type { Cluster } from '../cluster'
import { leaderInspectors } from './programs'

const recentMax = minutes(2)

/** `stories` is undefined until the extras are loaded, which is before the user's first write. */
export function inspectController(
  { sim, spec }: Cluster,
  stories: Stories | undefined,
  object: StepObject,
): ControllerInspection {
  const { machine, disabled = [] } = leaderInspectors(sim, spec).manager ?? {}
  const actions = stories?.controllerActions.of(object) ?? []
  const takeover = stories?.controllerActions.takeover
  const isRecent = takeover && takeover.machine === machine && sim.now - takeover.time < recentMax
  const pauseMicros = isRecent ? pauseBefore(takeover) : undefined
  return { kind: 'controller', machine, disabled, actions, pauseMicros }
}

function pauseBefore(takeover: CauseStep): number | undefined {
  const { before, after } = writeOf(takeover) ?? {}
  const [from, to] = [before, after].map((lease) => (lease as Lease | undefined)?.spec?.renewTime)
  return from && to ? Math.max(0, (parseTime(to) ?? 0) - (parseTime(from) ?? 0)) : undefined
}
