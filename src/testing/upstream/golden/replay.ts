import { replayBehaviours } from './behaviours'
import { replayDiscovery, replayFields } from './discovery-and-fields'
import { replayRequests } from './requests'
import { replayScheduling } from './scheduling'
import { GoldenScore } from './score'
import { replaySequences } from './sequences'

/**
 * The golden suites by name. Each replays its own file in the directory, and does nothing if that
 * file is missing.
 */
export const suites: { readonly [suite: string]: (directory: string, score: GoldenScore) => void } =
  {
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
): GoldenScore {
  const score = new GoldenScore()
  for (const suite of only) suites[suite]?.(directory, score)
  return score
}
