import type { Stories } from '../../explain/stories/stories'
import type { ControllerInspection } from '../../lab/inspection'
import type { StepObject } from '../../sim/causes'
import type { Cluster } from '../cluster'
import { leaderInspectors } from './programs'

/** `stories` is undefined until the extras are loaded, which is before the user's first write. */
export function inspectController(
  { sim, spec }: Cluster,
  stories: Stories | undefined,
  object: StepObject,
): ControllerInspection {
  const { machine, disabled = [] } = leaderInspectors(sim, spec).manager ?? {}
  const actions = stories?.controllerActions.of(object) ?? []
  return { kind: 'controller', machine, disabled, actions }
}
