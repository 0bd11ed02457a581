import { Plus, X } from 'lucide-react'
import { type KeyboardEvent, useEffect, useRef, useState } from 'react'
import { useShallow } from 'zustand/shallow'
import { CloseDialog } from './close-dialog'
import { RenameDialog } from './rename-dialog'
import { TabMenu } from './tab-menu'
import type { Tab } from './tab-storage'
import { isEdited, useTabs } from './tabs'

/** The DOM id of the tab panel that shows the active tab's text. */
export const TAB_PANEL_ID = 'manifest-text'

export const tabElementId = (id: string): string => `manifest-tab-${id}`

/**
 * The editor's tab bar. Arrow keys switch tabs, F2 renames, Delete closes, and Enter focuses the
 * text.
 */
export function TabStrip({ onEnter }: { onEnter(): void }) {
  const ids = useTabs(useShallow((state) => state.tabs.map(({ id }) => id)))
  const active = useTabs((state) => state.active)
  const list = useRef<HTMLDivElement>(null)
  const [renaming, setRenaming] = useState<string>()
  const [closing, setClosing] = useState<Tab>()
  const { show, open, close } = useTabs.getState()

  useEffect(() => {
    document
      .getElementById(tabElementId(active))
      ?.scrollIntoView({ block: 'nearest', inline: 'nearest' })
  }, [active])

  const focusActive = () => {
    requestAnimationFrame(() =>
      document.getElementById(tabElementId(useTabs.getState().active))?.focus(),
    )
  }
  const requestClose = (id: string) => {
    const tab = useTabs.getState().tabs.find((candidate) => candidate.id === id)
    if (tab && isEdited(tab)) setClosing(tab)
    else close(id)
  }
  const onKeyDown = (event: KeyboardEvent) => {
    const index = ids.indexOf(active)
    const to = { ArrowLeft: index - 1, ArrowRight: index + 1, Home: 0, End: ids.length - 1 }[
      event.key
    ]
    if (to !== undefined) {
      show(ids[(to + ids.length) % ids.length]!)
      focusActive()
    } else if (event.key === 'F2') setRenaming(active)
    else if (event.key === 'Delete') {
      requestClose(active)
      focusActive()
    } else if (event.key === 'Enter') onEnter()
    else return
    event.preventDefault()
    event.stopPropagation()
  }
  return (
    <div className="flex h-9 shrink-0 items-stretch border-b border-line bg-page">
      <div
        ref={list}
        role="tablist"
        aria-label="Manifests"
        className="tab-strip flex min-w-0 flex-1 overflow-x-auto"
        onKeyDown={onKeyDown}
        data-testid="tabs"
      >
        {ids.map((id) => (
          <TabButton
            key={id}
            id={id}
            selected={id === active}
            onShow={() => show(id)}
            onRename={() => setRenaming(id)}
            onClose={() => requestClose(id)}
          />
        ))}
      </div>
      <div className="flex shrink-0 items-center gap-0.5 border-l border-line px-1">
        <button
          type="button"
          className="icon-btn"
          aria-label="New tab"
          title="New tab"
          onClick={() => {
            open('untitled.yaml', '')
            onEnter()
          }}
          data-testid="new-tab"
        >
          <Plus size={15} aria-hidden />
        </button>
        <TabMenu onRename={() => setRenaming(active)} onClose={() => requestClose(active)} />
      </div>
      {renaming !== undefined && (
        <RenameDialog
          id={renaming}
          onDone={() => {
            setRenaming(undefined)
            focusActive()
          }}
        />
      )}
      {closing && (
        <CloseDialog
          tab={closing}
          onClose={() => close(closing.id)}
          onDone={() => {
            setClosing(undefined)
            focusActive()
          }}
        />
      )}
    </div>
  )
}

interface TabButtonProps {
  readonly id: string
  readonly selected: boolean
  onShow(): void
  onRename(): void
  onClose(): void
}

function TabButton({ id, selected, onShow, onRename, onClose }: TabButtonProps) {
  const name = useTabs((state) => state.tabs.find((tab) => tab.id === id)?.name ?? '')
  const unkept = useTabs((state) => state.unpersisted.includes(id))
  return (
    <button
      type="button"
      role="tab"
      id={tabElementId(id)}
      aria-selected={selected}
      aria-controls={TAB_PANEL_ID}
      tabIndex={selected ? 0 : -1}
      title={unkept ? `${name} (won't survive a reload)` : name}
      className={`group flex max-w-44 shrink-0 items-center gap-1 border-r border-line pr-1 pl-3 text-[13px] outline-offset-[-3px] ${
        selected ? 'tab-selected bg-surface font-medium' : 'text-muted hover:bg-hover'
      }`}
      onClick={onShow}
      onDoubleClick={onRename}
      onAuxClick={(event) => event.button === 1 && onClose()}
      data-testid="tab"
      data-name={name}
    >
      <span className="truncate">{name}</span>
      {unkept && (
        <span className="text-amber">
          <span aria-hidden>•</span>
          <span className="sr-only">won't survive a reload</span>
        </span>
      )}
      {/* The close icon is for the pointer only. Keyboard users close a tab with Delete or the tab menu. */}
      <span
        aria-hidden
        className={`grid size-5 shrink-0 place-items-center rounded hover:bg-hover ${selected ? '' : 'opacity-0 group-hover:opacity-100'}`}
        onClick={(event) => {
          event.stopPropagation()
          onClose()
        }}
        data-testid="close-tab"
      >
        <X size={13} />
      </span>
    </button>
  )
}
