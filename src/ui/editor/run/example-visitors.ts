import { keyOf } from '#engine/api/object'
import type { ObjectOutcome } from '#engine/client/connection'
import { visitWhenReady } from '../../commands/awaited-visit'
import type { Session } from '../../session/owners/session'
import { firstExample } from '../examples/first'
import { exampleHintOf, tabsStore } from '../tabs/tabs'

/** The rates of examples whose hints have changed since, by the hint's beginning. Stored tabs have them. */
const EARLIER_RATES: readonly (readonly [hint: string, perSecond: number])[] = [
  ['Send a request to each Service. `noisy`', 0],
  ['About 3 pods serve the 5 requests per second.', 5],
  ['Compare the requests that the pods get.', 10],
  ['The Deployment `shop` gets no pods until the webhook answers.', 0],
  ['Open App. The calls are guessed from the configuration.', 5],
]

/** Starts the visitors that a tab's example asks for, if its Apply has created a Service. */
export async function visitExample(
  session: Session,
  tabId: string,
  outcomes: readonly ObjectOutcome[],
): Promise<void> {
  const { tabs } = tabsStore(session.page).getState()
  const [hint] = tabs.filter(({ id }) => id === tabId).map(exampleHintOf)
  const services = outcomes.flatMap(({ operation, after }) =>
    operation === 'created' && after?.kind === 'Service' ? keyOf(after) : [],
  )
  // The first example is open without the gallery, which is a download of its own.
  if (!hint || hint === firstExample.watch || services.length === 0) return
  const { examples } = await import('#teaching/lessons/examples/catalog')
  const perSecond =
    examples.find(({ watch }) => watch === hint)?.visitorsPerSecond ??
    EARLIER_RATES.find(([beginning]) => hint.startsWith(beginning))?.[1]
  if (perSecond !== undefined) await visitWhenReady(session, { perSecond, services })
}
