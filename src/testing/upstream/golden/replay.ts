import { replayBehaviours } from './behaviours'
import { replayDiscovery, replayFields } from './discovery-and-fields'
import { replayRequests } from './requests'
import { replayScheduling } from './scheduling'
import { Score } from './score'
import { replaySequences } from './sequences'

/**
 * The golden suites by name. Each replays its own file in the directory, and does nothing if that
 * file is missing.
 */
export const suites: { readonly [suite: string]: (directory: string, score: Score) => void } = {
  create: (directory, score) => replayRequests(directory, 'create', score),
  mutate: (directory, score) => replayRequests(directory, 'mutate', score),
  sequences: replaySequences,
  scheduling: replayScheduling,
  behaviours: replayBehaviours,
  discovery: replayDiscovery,
  fields: replayFields,
}

/**
 * Replays the requests recorded from a real control plane against simulated clusters, in virtual
 * time, and scores the responses.
 */
export function replayGolden(
  directory: string,
  only: readonly string[] = Object.keys(suites),
): Score {
  const score = new Score()
  for (const suite of only) suites[suite]?.(directory, score)
  return score
}
