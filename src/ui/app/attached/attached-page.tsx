// The start of the page on a real cluster. The simulator never loads this chunk.
import { createRoot } from 'react-dom/client'
import { attachPath } from '#engine/lab/host/attachment'
import { AttachError, connectAttached } from '#hosts/worker/attached-client'
import { isServedByAttach } from '../../base/modes/attach-mode'
import { type AttachedSession, openAttachedSession } from '../../session/attached/session'
import { PageContext } from '../../session/owners/contexts'
import { Page } from '../../session/owners/page'
import { Run } from '../../session/owners/run'
import { lessonStore } from '../../session/teaching/open-lesson'
import { notify } from '../../session/view/ui-state'
import { commonFeatures } from '../common-features'
import { AttachedApp } from './attached-app'
import { simulatorUrlFor, takeToken } from './link'
import { type LinkProblem, LinkScreen } from './link-screen'
import '../../base/theme/theme.css'

/** Connects with the token of this tab, and renders the cluster or the reason why it can't. */
export async function renderAttachedPage(element: HTMLElement): Promise<void> {
  const simulatorUrl = simulatorUrlFor(location.href)
  if (simulatorUrl) return location.replace(simulatorUrl)
  // A pasted link that differs only in its fragment doesn't load the page again.
  addEventListener('hashchange', () => location.reload())
  const root = createRoot(element)
  const page = createAttachedPage()
  const renderScreen = (state: LinkProblem | 'connecting') =>
    root.render(
      <PageContext value={page}>
        <LinkScreen state={state} />
      </PageContext>,
    )
  renderScreen('connecting')
  const session = await connect(page)
  if (typeof session === 'string') return renderScreen(session)
  void unregisterServiceWorker()
  page.run = new Run({ spec: session.spec, id: undefined }, session)
  root.render(<AttachedApp session={session} />)
}

function createAttachedPage(): Page {
  const page = new Page({
    startEngine() {
      throw new Error('the page of a real cluster has no engine')
    },
    createFeatures: (page) => ({
      ...commonFeatures(page),
      openRunFile: (name) =>
        notify(page, `${name} is a saved run. Open it in the simulator.`, 'bad'),
    }),
  })
  // This browser tab may have shown the simulator before, with a lesson open.
  lessonStore(page).setState({ restoring: undefined })
  return page
}

async function connect(page: Page): Promise<AttachedSession | LinkProblem> {
  if (!isServedByAttach()) return 'unreachable'
  const token = takeToken()
  if (token === undefined) return 'noToken'
  const url = new URL(`.${attachPath}`, location.href)
  url.protocol = url.protocol.replace('http', 'ws')
  try {
    return openAttachedSession(page, await connectAttached(url.href, token))
  } catch (error) {
    if (error instanceof AttachError) return error.isWrongToken ? 'wrongToken' : 'unreachable'
    throw error
  }
}

/**
 * Removes a service worker that another server left at this address. Once `kubarium attach` has
 * stopped, it would respond to a reload with its cached simulator.
 */
async function unregisterServiceWorker(): Promise<void> {
  const registration = await navigator.serviceWorker?.getRegistration().catch(() => undefined)
  await registration?.unregister()
}
