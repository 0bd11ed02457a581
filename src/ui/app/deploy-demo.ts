// The welcome's one click: what a user would do with the editor, the clock and the Visitors card.

import { runLab } from '../commands/lab'
import { startVisitors } from '../commands/visitors'
import { parseExample } from '../editor/examples/example'
import twoTiers from '../editor/examples/topics/first-steps/02-two-tiers.yaml?raw'
import { runManifest } from '../editor/run/manifest-command'
import { activeTab, TABS_MAX, tabsStore } from '../editor/tabs/tabs'
import { visitorsOf } from '../kinds/traffic/visitors'
import { type Session, timeOf } from '../session/owners/session'
import { waitFor } from '../session/sources/wait-for'
import { chooseView } from '../session/view/direction-state'
import { DEMO_KEYS, demoFacts } from '../welcome/demo-step'
import { whenUp } from './when-up'

/** Enough for each of the app's pods to get a few requests per second. */
const VISITORS_PER_SECOND = 9
const START_MICROS_MAX = 120_000_000

/** Applies the demo app, waits for its pods, and starts its visitors. Rejects with a message for the user. */
export async function deployDemo(session: Session): Promise<void> {
  const { page } = session
  if (!session.spec.ingress) {
    throw new Error('The app needs an ingress controller. Create a new cluster that has one.')
  }
  const { yaml, watch } = parseExample(twoTiers)
  if (!tabsStore(page).getState().open('two-tiers.yaml', yaml, watch)) {
    throw new Error(`${TABS_MAX} tabs are open. Close one of them, then try again.`)
  }
  const { name, text } = activeTab(tabsStore(page).getState())
  chooseView(page, 'machines')
  await new Promise<void>((resolve) => whenUp(session, resolve))

  const { deployments, services, configMaps, ingresses } = session.cluster
  const tables = [deployments, services, configMaps, ingresses]
  if (DEMO_KEYS.some((key) => tables.some((table) => table.get(key)))) {
    throw new Error(`The names shop and api are in use. Apply ${name} to replace those objects.`)
  }
  await runLab(session, [{ type: 'speed', speed: 1 }])
  const options = { objects: [], signal: session.ended, onOutcome() {} }
  const { outcomes, error } = await runManifest(session, 'apply', { name, text }, options)
  const problem = error ?? outcomes.find(({ failure }) => failure)?.failure?.message
  if (problem !== undefined) throw new Error(problem)

  const url = () =>
    visitorsOf(session)
      .get()
      ?.entrances.find(({ id }) => id === 'Ingress default/shop')?.urls[0]
  const isReady = () => {
    const { readyOn, replicas } = demoFacts(session)
    return url() !== undefined && readyOn.length >= replicas
  }
  const deadline = timeOf(session) + START_MICROS_MAX
  const isOver = () => (isReady() || timeOf(session) > deadline ? true : undefined)
  await waitFor([session.lab], isOver, session.ended)
  if (!isReady()) throw new Error("The app didn't become ready. Select a pod to see why.")
  await startVisitors(session, { from: 'internet', url: url(), perSecond: VISITORS_PER_SECOND })
}
