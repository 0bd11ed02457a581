import { keyOf } from '../../../api/object'
import type { ObjectOutcome } from '../../../client/connection'
import { visitWhenReady } from '../../commands/awaited-visit'
import type { Session } from '../../session/owners/session'
import { firstExample } from '../examples/first'
import { exampleHintOf, tabsStore } from '../tabs/tabs'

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
  const { examples } = await import('../examples')
  const perSecond = examples.find(({ watch }) => watch === hint)?.visitorsPerSecond
  if (perSecond !== undefined) await visitWhenReady(session, { perSecond, services })
}
