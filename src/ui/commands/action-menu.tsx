import { ChevronLeft, ChevronRight, Search } from 'lucide-react'
import { type ReactElement, useRef, useState } from 'react'
import { Menu, MenuItem, MenuSection, SubmenuTrigger } from 'react-aria-components/Menu'
import { Popover } from 'react-aria-components/Popover'
import { useOpenOverlay } from '../base/controls/open-overlays'
import { small } from '../base/window-width'
import { kindTitle } from '../session/objects/object-path'
import { usePage, useSession } from '../session/owners/contexts'
import type { Page } from '../session/owners/page'
import { type MenuChoice, type OpenMenu, openMenu, showDetails } from '../session/view/ui-state'
import type { ActionSection, ObjectAction } from './action'
import { actionsFor } from './actions'
import { foldMenu } from './fold-menu'

/** On a phone, a menu begins this far from the window's left edge, wherever it was opened. */
const SMALL_MARGIN = 8

interface Entry extends ObjectAction {
  /** Whether `run` shows another list in the same menu. */
  readonly staysOpen?: boolean
}

function inspectChoice(page: Page, { subject, label }: MenuChoice): ObjectAction {
  const run = () => showDetails(page, subject)
  return { id: subject.key, label, icon: Search, section: 'look', run }
}

/** The context menu of an item on the stage, opened at the pointer or beside the item. */
export function ActionMenu({ menu }: { readonly menu: OpenMenu }) {
  const page = usePage()
  const session = useSession()
  const anchor = useRef<HTMLSpanElement>(null)
  useOpenOverlay()
  const isSmall = small.use()
  const { subject, choices = [] } = menu
  const all = subject && actionsFor(session, subject)
  const part = all?.find(({ id }) => id === menu.submenu)
  const actions =
    part?.children ?? (all ? foldMenu(all) : choices.map((choice) => inspectChoice(page, choice)))
  const label = part?.label ?? (subject ? `Actions for ${kindTitle(subject)}` : 'More')
  const close = () => {
    openMenu(page, undefined)
    menu.opener?.focus()
  }
  return (
    <>
      <span
        ref={anchor}
        aria-hidden
        className="fixed size-px"
        style={{ left: isSmall ? SMALL_MARGIN : menu.x, top: menu.y }}
      />
      <Popover
        isOpen
        aria-label={label}
        triggerRef={anchor}
        // A popover beside its anchor moves up until it fits. One below it would be cut off.
        placement="end top"
        offset={4}
        onOpenChange={(open) => {
          if (!open) close()
        }}
        className={POPOVER_CLASS}
      >
        {isSmall ? (
          <StackedList label={label} actions={actions} onClose={close} />
        ) : (
          <ActionList label={label} actions={actions} onClose={close} />
        )}
      </Popover>
    </>
  )
}

/** A phone has no room for a submenu beside its parent, so it takes the parent's place. */
function StackedList({ label, actions, onClose }: ActionListProps) {
  const [path, setPath] = useState<readonly string[]>([])
  const opened = path.reduce<Partial<ObjectAction> | undefined>(
    (parent, id) => parent?.children?.find((child) => child.id === id),
    { label, children: actions },
  )
  const back: Entry = {
    id: 'back',
    label: 'Back',
    icon: ChevronLeft,
    section: 'look',
    staysOpen: true,
    run: () => setPath(path.slice(0, -1)),
  }
  const entries = (opened?.children ?? []).map(
    (action): Entry =>
      action.children
        ? { ...action, staysOpen: true, run: () => setPath([...path, action.id]) }
        : action,
  )
  return (
    <ActionList
      key={path.join()}
      label={opened?.label ?? label}
      actions={path.length > 0 ? [back, ...entries] : entries}
      onClose={onClose}
    />
  )
}

/**
 * The classes of a menu's popover. React Aria sets its maximum height, and the menu inside scrolls.
 */
const POPOVER_CLASS =
  'flex max-w-[94vw] min-w-60 flex-col rounded-xl border border-line bg-raised p-1 shadow-lg outline-none'

const HEADINGS: { readonly [section in ActionSection]: string } = {
  look: 'View',
  power: 'Power',
  provider: 'Provider',
  network: 'Network',
  node: 'Node',
  pod: 'Pod',
  scale: 'Workload',
  object: 'Object',
  common: 'Common actions',
  more: 'Other actions',
}

interface ActionListProps {
  readonly label: string
  readonly actions: readonly Entry[]
  readonly isSubmenu?: boolean
  onClose(): void
}

/** Renders actions as a menu, with a divider between sections. */
function ActionList({ label, actions, isSubmenu = false, onClose }: ActionListProps) {
  return (
    <Menu
      aria-label={label}
      {...(isSubmenu ? {} : { autoFocus: 'first', onClose, 'data-testid': 'menu' })}
      className="min-h-0 overflow-auto outline-none"
      disabledKeys={actions.filter((a) => a.disabled).map((a) => a.id)}
    >
      {inSections(actions).map(([section, members], index) => (
        <MenuSection
          key={section}
          aria-label={HEADINGS[section]}
          className={index > 0 ? 'mt-1 border-t border-line pt-1' : ''}
        >
          {members.map((action) => itemOf(action, isSubmenu, onClose))}
        </MenuSection>
      ))}
    </Menu>
  )
}

function inSections(actions: readonly ObjectAction[]): [ActionSection, ObjectAction[]][] {
  const sections = new Map<ActionSection, ObjectAction[]>()
  for (const action of actions) {
    const members = sections.get(action.section)
    if (members) members.push(action)
    else sections.set(action.section, [action])
  }
  return [...sections]
}

/**
 * Renders an action as a menu item or a submenu. Choosing a submenu item does not close the parent
 * menu by itself, so the item calls `onClose`.
 */
function itemOf(action: Entry, isInSubmenu: boolean, onClose: () => void): ReactElement {
  const { children } = action
  if (!children || action.disabled || action.staysOpen) {
    const run = () => {
      if (isInSubmenu) onClose()
      action.run()
    }
    return <Item key={action.id} action={{ ...action, run }} />
  }
  return (
    <SubmenuTrigger key={action.id}>
      <Item action={action} hasSubmenu />
      <Popover className={POPOVER_CLASS} offset={0} crossOffset={-5}>
        <ActionList label={action.label} actions={children} isSubmenu onClose={onClose} />
      </Popover>
    </SubmenuTrigger>
  )
}

function Item({
  action,
  hasSubmenu = false,
}: {
  readonly action: Entry
  readonly hasSubmenu?: boolean
}) {
  return (
    <MenuItem
      id={action.id}
      textValue={action.label}
      onAction={hasSubmenu ? undefined : action.run}
      shouldCloseOnSelect={action.staysOpen ? false : undefined}
      data-action={action.id}
      className={({ isFocused, isDisabled, isOpen }) =>
        `flex items-center gap-2 rounded-lg px-2.5 py-1.5 text-[13px] -outline-offset-2 not-data-focus-visible:outline-none ${
          isDisabled ? 'text-muted' : action.danger ? 'text-red' : 'text-ink'
        } ${isFocused || isOpen ? 'bg-hover' : ''}`
      }
    >
      <action.icon size={15} aria-hidden className="shrink-0" />
      <span className="truncate">{action.label}</span>
      {action.disabled && (
        <span className="ml-auto pl-3 text-xs text-muted">{action.disabled}</span>
      )}
      {action.children && !action.disabled && (
        <ChevronRight size={14} aria-hidden className="ml-auto shrink-0 text-muted" />
      )}
    </MenuItem>
  )
}
