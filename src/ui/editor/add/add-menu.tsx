import { useEffect, useState } from 'react'
import { offersFor } from '#manifest/additions/offers'
import { ActionPopover, type MenuAction } from '../../commands/action-popover'
import { idOf } from '../../kinds/graph/node-id'
import { useSession } from '../../session/owners/contexts'
import type { Session } from '../../session/owners/session'
import { notify } from '../../session/view/ui-state'
import { type AddMenuRequest, addMenuStore } from '../../session/work/add-menu'
import { editorLinkOf } from '../../session/work/editor-link'
import { findManifest } from '../edits/find-manifest'
import { enqueue, queueOf } from '../edits/replace-text'
import { shownEditorStore } from '../shown-editor'
import { activeTab, tabsStore } from '../tabs/tabs'
import { actionsOf, cursorActions } from './menu-actions'
import { appOf, type ParsedFile, readFile } from './read-file'
import {
  acceptedPlan,
  checkParses,
  showLinesToCopy,
  startWriting,
  writeAddition,
} from './write-addition'

const close = ({ page }: Session) => addMenuStore(page).setState({ request: undefined })

/** The menu Add, above the editor's button or at a card. */
export default function AddMenu({ request }: { readonly request: AddMenuRequest }) {
  const session = useSession()
  const [actions, setActions] = useState<readonly MenuAction[]>()
  useEffect(() => {
    let isOpen = true
    const { id } = request
    void (id ? actionsAtCard(session, id) : actionsAtCursor(session)).then((found) => {
      if (isOpen && found.length > 0) setActions(found)
      else if (isOpen) close(session)
    })
    return () => {
      isOpen = false
    }
  }, [session, request])
  if (!actions) return null
  return (
    <ActionPopover
      label="Add"
      actions={actions}
      at={request}
      opensUp={!request.id}
      onClose={() => {
        close(session)
        request.opener?.focus()
      }}
    />
  )
}

/** The worker loads the API server's rules and runs its code once while the user reads the menu. */
function warmUpWriter(session: Session, file: ParsedFile): void {
  const plan = offersFor(file.app)[0]!.plan()
  const trying = queueOf(session.page).client.tryPlan(file.app, plan)
  // The real addition reports a worker that can't start.
  Promise.all([trying, startWriting(session, file, plan).writing]).catch(() => {})
}

/** Returns no actions if the file can't be read. A notice then says why. */
async function actionsAtCursor(session: Session): Promise<readonly MenuAction[]> {
  const { page } = session
  const file = await readFile(session, activeTab(tabsStore(page).getState()))
  if (!checkParses(session, file)) return []
  warmUpWriter(session, file)
  const line = shownEditorStore(page).getState().shown?.editor.cursor().line ?? 1
  return cursorActions(file, line, (offer) => void writeAddition(session, file, offer))
}

async function actionsAtCard(session: Session, id: string): Promise<readonly MenuAction[]> {
  const { page } = session
  const found = await enqueue(page, () => findManifest(session, queueOf(page).client, id))
  const section = { heading: `Add to ${id.replace(/ .*\//, ' ')}` }
  if (found) {
    const file = await readFile(session, { name: found.file.path, text: found.file.text })
    if (!checkParses(session, file)) return []
    warmUpWriter(session, file)
    const target = file.app.file.findLastIndex((object) => idOf(object) === id)
    const offers = offersFor(file.app, target)
    return actionsOf(offers, section, (offer) => void writeAddition(session, file, offer))
  }
  // A chart or an overlay generates the object, or its text is broken.
  const objects = editorLinkOf(session)
    .drafts.get()
    .map(({ object }) => object)
  const target = objects.findIndex((object) => idOf(object) === id)
  const tab = activeTab(tabsStore(page).getState())
  if (!tab.chart && !checkParses(session, await readFile(session, tab))) return []
  if (target < 0) {
    notify(page, 'No open tab has the manifest of this object. Choose Edit YAML instead.', 'bad')
    return []
  }
  const app = appOf(session, { file: objects, otherFiles: [] })
  return actionsOf(offersFor(app, target), section, async (offer) => {
    const plan = await acceptedPlan(session, app, offer)
    if (plan) await showLinesToCopy(session, plan, { objects, reason: 'missing' })
  })
}
