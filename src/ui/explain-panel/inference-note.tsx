import { EVENTS, PODS } from '#engine/api/resources'
import type { Story } from '#engine/lab/explanations/story'
import { useBlindSpot } from '../kinds/cluster/visibility'

/** The note above a story of a real cluster: that it is inferred, and why steps may be missing. */
export function InferenceNote({ story }: { readonly story: Story }) {
  const namespace = story.rows.at(-1)?.object?.namespace || undefined
  const blindSpots = [useBlindSpot(EVENTS, namespace), useBlindSpot(PODS, namespace)].filter(
    Boolean,
  )
  const missing = blindSpots.length > 0 ? [...blindSpots, 'Some steps are therefore missing.'] : []
  return (
    <p className="follow-note" data-testid="follow-inferred">
      <b>Inferred</b> from owner references and Events, because a real cluster records no causes.{' '}
      {[...missing, ...(story.caveats ?? [])].join(' ')}
    </p>
  )
}
