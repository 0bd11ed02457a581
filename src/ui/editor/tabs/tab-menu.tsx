import { Check, Ellipsis } from 'lucide-react'
import type { ReactNode } from 'react'
import { Button } from 'react-aria-components/Button'
import { Menu, MenuItem, MenuTrigger } from 'react-aria-components/Menu'
import { Popover } from 'react-aria-components/Popover'
import { Separator } from 'react-aria-components/Separator'
import { useTabs } from './tabs'

interface Props {
  onRename(): void
  onClose(): void
}

/** A menu with the tab actions and their shortcuts, followed by a list of all open tabs. */
export function TabMenu({ onRename, onClose }: Props) {
  return (
    <MenuTrigger>
      <Button className="icon-btn" aria-label="Tabs" data-testid="tab-menu">
        <Ellipsis size={15} aria-hidden />
      </Button>
      <Popover
        placement="bottom end"
        className="max-w-72 min-w-52 overflow-auto rounded-xl border border-line bg-raised p-1 shadow-lg outline-none"
      >
        <Entries onRename={onRename} onClose={onClose} />
      </Popover>
    </MenuTrigger>
  )
}

function Entries({ onRename, onClose }: Props) {
  const { tabs, active, closed } = useTabs()
  const { reopen, show } = useTabs.getState()
  const last = closed.at(-1)
  return (
    <Menu aria-label="Tabs" className="outline-none">
      <Entry text="Rename…" end={<Keys keys="F2" />} onAction={onRename} />
      <Entry text="Close tab" end={<Keys keys="Del" />} onAction={onClose} />
      <Entry
        text={last ? `Reopen ${last.name}` : 'Reopen closed tab'}
        isDisabled={!last}
        onAction={reopen}
      />
      {tabs.length > 1 && <Separator className="mx-2 my-1 border-t border-line" />}
      {tabs.length > 1 &&
        tabs.map(({ id, name }) => (
          <Entry
            key={id}
            text={name}
            end={id === active && <Check size={14} role="img" aria-label="shown" />}
            onAction={() => show(id)}
          />
        ))}
    </Menu>
  )
}

function Keys({ keys }: { readonly keys: string }) {
  return <kbd className="font-sans text-xs text-muted">{keys}</kbd>
}

interface EntryProps {
  readonly text: string
  readonly end?: ReactNode
  readonly isDisabled?: boolean
  onAction(): void
}

function Entry({ text, end, isDisabled, onAction }: EntryProps) {
  return (
    <MenuItem
      textValue={text}
      isDisabled={isDisabled}
      onAction={onAction}
      className={({ isFocused }) =>
        `flex items-center gap-4 rounded-lg px-3 py-1.5 text-[13px] outline-none ${isFocused ? 'bg-hover' : ''} ${isDisabled ? 'text-muted opacity-60' : ''}`
      }
    >
      <span className="min-w-0 flex-1 truncate">{text}</span>
      {end}
    </MenuItem>
  )
}
