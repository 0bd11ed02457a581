import { Search } from 'lucide-react'
import { kindTitle } from '../session/objects/object-path'
import { usePage, useSession } from '../session/owners/contexts'
import type { Page } from '../session/owners/page'
import { type MenuChoice, type OpenMenu, openMenu, showDetails } from '../session/view/ui-state'
import type { ObjectAction } from './action'
import { ActionPopover } from './action-popover'
import { actionsFor } from './actions'
import { addActions } from './add-action'
import { foldMenu } from './fold-menu'

function inspectChoice(page: Page, { subject, label }: MenuChoice): ObjectAction {
  const run = () => showDetails(page, subject)
  return { id: subject.key, label, icon: Search, section: 'look', run }
}

/** The context menu of an item on the stage, opened at the pointer or beside the item. */
export function ActionMenu({ menu }: { readonly menu: OpenMenu }) {
  const page = usePage()
  const session = useSession()
  const { subject, choices = [] } = menu
  const all = subject && [...actionsFor(session, subject), ...addActions(session, subject, menu)]
  const part = all?.find(({ id }) => id === menu.submenu)
  const actions =
    part?.children ?? (all ? foldMenu(all) : choices.map((choice) => inspectChoice(page, choice)))
  const label = part?.label ?? (subject ? `Actions for ${kindTitle(subject)}` : 'More')
  const close = () => {
    openMenu(page, undefined)
    menu.opener?.focus()
  }
  return <ActionPopover label={label} actions={actions} at={menu} onClose={close} />
}
