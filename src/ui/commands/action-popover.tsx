// A menu of actions at a point of the window, with submenus.
import { ChevronLeft, ChevronRight } from 'lucide-react'
import { type ReactElement, useRef, useState } from 'react'
import { Header } from 'react-aria-components/Header'
import { Menu, MenuItem, MenuSection, SubmenuTrigger } from 'react-aria-components/Menu'
import { Popover } from 'react-aria-components/Popover'
import { groupBy } from '#engine/std/group-by'
import { useOpenOverlay } from '../base/controls/open-overlays'
import { small } from '../base/window-width'
import type { ActionSection, UiAction } from './action'

/** On a phone, a menu begins this far from the window's left edge, wherever it was opened. */
const SMALL_MARGIN = 8

type Children = readonly MenuAction[] | (() => readonly MenuAction[])

const listOf = (children: Children = []) => (typeof children === 'function' ? children() : children)

export interface MenuAction extends UiAction {
  /** A section of a subject's menu, or a heading that is shown. */
  readonly section: ActionSection | { readonly heading: string }
  readonly danger?: boolean
  /** The items of a submenu, or a function that lists them when the submenu opens. */
  readonly children?: Children
  /** Whether `run` shows another list in the same menu. */
  readonly staysOpen?: boolean
}

interface Props {
  readonly label: string
  readonly actions: readonly MenuAction[]
  /** In CSS pixels of the viewport. */
  readonly at: { readonly x: number; readonly y: number }
  /** Whether the menu ends at that point, as above a button at the window's bottom. */
  readonly opensUp?: boolean | undefined
  onClose(): void
}

export function ActionPopover({ label, actions, at, opensUp, onClose }: Props) {
  const anchor = useRef<HTMLSpanElement>(null)
  useOpenOverlay()
  const isSmall = small.use()
  const List = isSmall ? StackedList : ActionList
  return (
    <>
      <span
        ref={anchor}
        aria-hidden
        className="fixed size-px"
        style={{ left: isSmall ? SMALL_MARGIN : at.x, top: at.y }}
      />
      <Popover
        isOpen
        aria-label={label}
        triggerRef={anchor}
        // A popover beside its anchor moves up until it fits. One below it would be cut off.
        placement={opensUp ? 'end bottom' : 'end top'}
        offset={4}
        onOpenChange={(open) => {
          if (!open) onClose()
        }}
        className={POPOVER_CLASS}
      >
        <List label={label} actions={actions} onClose={onClose} />
      </Popover>
    </>
  )
}

/** A phone has no room for a submenu beside its parent, so it takes the parent's place. */
function StackedList({ label, actions, onClose }: ActionListProps) {
  const [path, setPath] = useState<readonly string[]>([])
  const opened = path.reduce<Partial<MenuAction> | undefined>(
    (parent, id) => listOf(parent?.children).find((child) => child.id === id),
    { label, children: actions },
  )
  const back: MenuAction = {
    id: 'back',
    label: 'Back',
    icon: ChevronLeft,
    section: 'look',
    staysOpen: true,
    run: () => setPath(path.slice(0, -1)),
  }
  const entries = listOf(opened?.children).map(
    (action): MenuAction =>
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
const POPOVER_CLASS = 'flex max-w-[94vw] min-w-60 flex-col floating p-1 outline-none'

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

const headingOf = ({ section }: MenuAction): string =>
  typeof section === 'string' ? HEADINGS[section] : section.heading

interface ActionListProps {
  readonly label: string
  readonly actions: Children
  readonly isSubmenu?: boolean
  onClose(): void
}

/** Renders actions as a menu, with a divider between sections. */
function ActionList({ label, actions: children, isSubmenu = false, onClose }: ActionListProps) {
  const actions = listOf(children)
  return (
    <Menu
      aria-label={label}
      {...(isSubmenu ? {} : { autoFocus: 'first', onClose, 'data-testid': 'menu' })}
      className="min-h-0 overflow-auto outline-none"
      disabledKeys={actions.filter((a) => a.disabled).map((a) => a.id)}
    >
      {[...groupBy(actions, headingOf)].map(([heading, members], index) => {
        const isShown = typeof members[0]?.section === 'object'
        return (
          <MenuSection
            key={heading}
            aria-label={isShown ? undefined : heading}
            className={index > 0 ? 'mt-1 border-t border-line pt-1' : ''}
          >
            {isShown && (
              <Header className="max-w-80 truncate px-2.5 py-1 text-xs font-semibold text-muted">
                {heading}
              </Header>
            )}
            {members.map((action) => itemOf(action, isSubmenu, onClose))}
          </MenuSection>
        )
      })}
    </Menu>
  )
}

/**
 * Renders an action as a menu item or a submenu. Choosing a submenu item does not close the parent
 * menu by itself, so the item calls `onClose`.
 */
function itemOf(action: MenuAction, isInSubmenu: boolean, onClose: () => void): ReactElement {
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
  readonly action: MenuAction
  readonly hasSubmenu?: boolean
}) {
  return (
    <MenuItem
      id={action.id}
      textValue={action.label}
      onAction={hasSubmenu ? undefined : action.run}
      shouldCloseOnSelect={action.staysOpen ? false : undefined}
      data-action={action.id}
      data-add={action.addition?.id}
      className={({ isFocused, isDisabled, isOpen }) =>
        `flex items-center gap-2 rounded-lg px-2.5 py-1.5 text-[13px] -outline-offset-2 not-data-focus-visible:outline-none ${
          isDisabled ? 'text-muted' : action.danger ? 'text-red' : 'text-ink'
        } ${isFocused || isOpen ? 'bg-hover' : ''}`
      }
    >
      {action.icon && <action.icon size={15} aria-hidden className="shrink-0" />}
      <span className="max-w-[70vw] shrink-0 truncate">{action.label}</span>
      {(action.disabled || action.addition) && (
        <span
          translate={action.disabled ? undefined : 'no'}
          className="ml-auto max-w-64 pl-3 text-right text-xs text-muted"
        >
          {action.disabled ?? action.addition?.term}
        </span>
      )}
      {action.children && !action.disabled && (
        <ChevronRight size={14} aria-hidden className="ml-auto shrink-0 text-muted" />
      )}
    </MenuItem>
  )
}
