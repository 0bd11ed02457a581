import { Check } from 'lucide-react'
import type { RefObject } from 'react'
import { Menu, MenuItem, MenuSection } from 'react-aria-components/Menu'
import { Popover } from 'react-aria-components/Popover'
import type { MenuEntry, MenuGroups } from './menu-button'
import { useOpenOverlay } from './open-overlays'

interface Props {
  readonly label: string
  readonly groups: MenuGroups
  readonly anchor: RefObject<HTMLElement | null>
  onChoose(entry: MenuEntry): void
  onClose(): void
}

/** The open menu of a `MenuButton`. */
export default function MenuList({ label, groups, anchor, onChoose, onClose }: Props) {
  useOpenOverlay()
  return (
    <Popover
      isOpen
      aria-label={label}
      triggerRef={anchor}
      placement="bottom end"
      offset={4}
      onOpenChange={(open) => {
        if (!open) onClose()
      }}
      className="flex max-w-[94vw] min-w-56 flex-col floating p-1 outline-none"
    >
      <Menu
        aria-label={label}
        autoFocus="first"
        onClose={onClose}
        className="min-h-0 overflow-auto outline-none"
        data-testid="page-menu"
      >
        {groups
          .filter((entries) => entries.length > 0)
          .map((entries) => (
            <MenuSection
              key={entries[0]?.id}
              className="border-line not-first:mt-1 not-first:border-t not-first:pt-1"
            >
              {entries.map((entry) => (
                <Item key={entry.id} entry={entry} onChoose={onChoose} />
              ))}
            </MenuSection>
          ))}
      </Menu>
    </Popover>
  )
}

function Item({ entry, onChoose }: { readonly entry: MenuEntry } & Pick<Props, 'onChoose'>) {
  return (
    <MenuItem
      id={entry.id}
      textValue={entry.label}
      isDisabled={entry.isDisabled}
      onAction={() => onChoose(entry)}
      data-entry={entry.id}
      className="flex items-center gap-2 rounded-lg px-2.5 py-1.5 text-[13px] -outline-offset-2 not-data-focus-visible:outline-none data-disabled:text-muted data-focused:bg-hover"
    >
      {entry.icon && <entry.icon size={15} aria-hidden className="shrink-0" />}
      <span className="max-w-72 truncate">{entry.label}</span>
      {entry.pressed && (
        <Check size={14} role="img" aria-label="(on)" className="shrink-0 text-accent" />
      )}
      {entry.keys && (
        <kbd className="ml-auto pl-4 font-mono text-xs whitespace-nowrap text-muted">
          {entry.keys}
        </kbd>
      )}
    </MenuItem>
  )
}
