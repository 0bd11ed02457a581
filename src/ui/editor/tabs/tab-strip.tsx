import { Plus, X } from 'lucide-react'
import { type KeyboardEvent, Suspense, useEffect, useRef, useState } from 'react'
import { useShallow } from 'zustand/shallow'
import { lazyComponent } from '../../base/loading/lazy-component'
import { widthOf } from '../../base/text-width'
import { usePage, useSession } from '../../session/owners/contexts'
import type { Page } from '../../session/owners/page'
import type { Session } from '../../session/owners/session'
import { useHasWorkshop, workshopProgressOf } from '../../session/teaching/open-workshop'
import { type Panel, raisePanel, showManifest, type Tool } from '../../session/view/panel-order'
import { notify } from '../../session/view/ui-state'
import { saveChartTabs } from '../chart/charts'
import { openNewTab, requestEditorAction } from '../editor-commands'
import { distinctStart } from './distinct-start'
import { TabMenu } from './tab-menu'
import { directoryOf, type Tab } from './tab-storage'
import { findTab, isEdited, tabElementId, tabsStore, tabWithId } from './tabs'

const CloseDialog = lazyComponent(() => import('./close-dialog'))
const RenameDialog = lazyComponent(() => import('./rename-dialog'))

/** The DOM id of the tab panel that shows the active tab's text. */
export const TAB_PANEL_ID = 'manifest-text'

export interface ToolTab {
  readonly id: Tool
  readonly label: string
  close?(session: Session): void
}

interface Props {
  readonly hasLesson: boolean
  readonly tools: readonly ToolTab[]
  readonly front: Panel
}

/**
 * The side panel's tab bar: the lesson, the manifests, then the tools. Arrow keys switch tabs, F2 renames,
 * Delete closes, and Enter focuses the text.
 */
export function TabStrip({ hasLesson, tools, front }: Props) {
  const page = usePage()
  const ids = tabsStore.use(useShallow((state) => state.tabs.map(({ id }) => id)))
  const active = tabsStore.use((state) => state.active)
  const session = useSession()
  const lessonLabel = useHasWorkshop() ? 'Workshop' : page.isExample ? 'Example' : 'Lesson'
  const list = useRef<HTMLDivElement>(null)
  const files = useRef<HTMLDivElement>(null)
  const [renaming, setRenaming] = useState<string>()
  const [closing, setClosing] = useState<Tab>()
  const { close } = tabsStore(page).getState()
  const showsManifest = front === 'manifest'
  const current = showsManifest ? active : front

  // biome-ignore lint/correctness/useExhaustiveDependencies: other tabs move the selected one
  useEffect(() => {
    const reveal = () =>
      document
        .getElementById(tabElementId(active))
        ?.scrollIntoView({ block: 'nearest', inline: 'nearest' })
    const observer = new ResizeObserver(reveal)
    observer.observe(files.current!)
    return () => observer.disconnect()
  }, [active, ids])

  const focusActive = () => {
    requestAnimationFrame(() =>
      list.current?.querySelector<HTMLElement>('[aria-selected="true"]')?.focus(),
    )
  }
  const requestClose = async (id: string) => {
    if (directoryOf(tabWithId(page, id) ?? {})) await saveChartTabs(session)
    const tab = tabWithId(page, id)
    if (tab && isEdited(tab)) setClosing(tab)
    else close(id)
  }
  const requestRename = (id: string) => {
    if (directoryOf(tabWithId(page, id) ?? {}))
      notify(page, 'Rename this file with mv in the terminal.')
    else setRenaming(id)
  }
  const onKeyDown = (event: KeyboardEvent) => {
    const all = [...(hasLesson ? ['lesson'] : []), ...ids, ...tools.map(({ id }) => id)]
    const index = all.indexOf(current)
    const to = { ArrowLeft: index - 1, ArrowRight: index + 1, Home: 0, End: -1 }[event.key]
    if (to !== undefined) {
      showTab(page, all.at(to % all.length)!)
      focusActive()
    } else if (event.key === 'Delete') {
      if (showsManifest) void requestClose(active)
      else tools.find(({ id }) => id === front)?.close?.(session)
      focusActive()
    } else if (event.key === 'F2' && showsManifest) requestRename(active)
    else if (event.key === 'Enter' && showsManifest) requestEditorAction(page, 'focus')
    else return
    event.preventDefault()
    event.stopPropagation()
  }
  return (
    <div className="flex h-9 shrink-0 items-center pl-2">
      <div
        ref={list}
        role="tablist"
        aria-label="Side panel"
        className="tab-strip flex min-w-0"
        onKeyDown={onKeyDown}
        data-testid="tabs"
      >
        {hasLesson && <PanelTab panel="lesson" label={lessonLabel} selected={front === 'lesson'} />}
        <div ref={files} role="none" className="file-tabs">
          {ids.map((id) => (
            <TabButton
              key={id}
              id={id}
              selected={id === current}
              onShow={() => showTab(page, id)}
              onRename={() => requestRename(id)}
              onClose={() => requestClose(id)}
            />
          ))}
        </div>
        {tools.map(({ id, label }) => (
          <PanelTab key={id} panel={id} label={label} selected={front === id} />
        ))}
      </div>
      <div className="flex flex-1 items-center justify-between px-1" hidden={!showsManifest}>
        <button
          type="button"
          className="btn btn-quiet size-7 px-0 text-muted"
          aria-label="New tab"
          title="New tab"
          onClick={() => openNewTab(page)}
          data-testid="new-tab"
        >
          <Plus size={15} aria-hidden />
        </button>
        <TabMenu onRename={() => requestRename(active)} onClose={() => requestClose(active)} />
      </div>
      <Suspense>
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
      </Suspense>
    </div>
  )
}

function showTab(page: Page, id: string): void {
  if (!tabWithId(page, id)) raisePanel(page, id as Panel)
  else {
    tabsStore(page).getState().show(id)
    showManifest(page)
  }
}

/** The tab of the lesson or a tool. It stays in view when the manifests' tabs scroll. */
function PanelTab({
  panel,
  label,
  selected,
}: {
  readonly panel: Panel
  readonly label: string
  readonly selected: boolean
}) {
  const page = usePage()
  return (
    <button
      type="button"
      role="tab"
      id={`${panel}-tab`}
      aria-selected={selected}
      aria-controls={`${panel}-content`}
      tabIndex={selected ? 0 : -1}
      className="tab shrink-0"
      onClick={() => raisePanel(page, panel)}
      data-testid={`${panel}-tab`}
    >
      {label}
    </button>
  )
}

interface TabButtonProps {
  readonly id: string
  readonly selected: boolean
  onShow(): void
  onRename(): void
  onClose(): void
}

/** The file of a chart, an app or a workshop shows its base name, with its directory if that is ambiguous. */
function labelOf(page: Page, name: string, tabs: readonly Tab[]): string {
  if (!directoryOf(findTab(page, name) ?? {}) && !workshopProgressOf(page)) return name
  const parts = name.split('/')
  const namesakes = tabs.filter((tab) => tab.name.split('/').at(-1) === parts.at(-1))
  return parts.slice(namesakes.length > 1 ? -2 : -1).join('/')
}

/** In pixels: a tab's font size, the width of all but its label, and its least width. */
const [TAB_TEXT_SIZE, TAB_CHROME_WIDTH, TAB_WIDTH_MIN] = [13, 22, 64]

function TabButton({ id, selected, onShow, onRename, onClose }: TabButtonProps) {
  const page = usePage()
  const name = tabsStore.use((state) => state.tabs.find((tab) => tab.id === id)?.name ?? '')
  const label = tabsStore.use(({ tabs }) => labelOf(page, name, tabs))
  const start = tabsStore.use(({ tabs }) => {
    const labels = tabs.map((tab) => labelOf(page, tab.name, tabs))
    return distinctStart(label, labels)
  })
  const startWidth = Math.ceil(widthOf(start, 500) * TAB_TEXT_SIZE) + TAB_CHROME_WIDTH
  const isUnpersisted = tabsStore.use((state) => state.unpersisted.includes(id))
  return (
    <button
      type="button"
      role="tab"
      id={tabElementId(id)}
      aria-selected={selected}
      aria-controls={selected ? TAB_PANEL_ID : undefined}
      tabIndex={selected ? 0 : -1}
      title={isUnpersisted ? `${name} (won't survive a reload)` : name}
      className="tab group max-w-44"
      style={{ minWidth: Math.max(TAB_WIDTH_MIN, startWidth) }}
      onClick={onShow}
      onDoubleClick={onRename}
      onAuxClick={(event) => event.button === 1 && onClose()}
      data-testid="tab"
      data-name={name}
    >
      <span className="truncate">{label}</span>
      {isUnpersisted && (
        <span className="text-amber">
          <span aria-hidden>•</span>
          <span className="sr-only">won't survive a reload</span>
        </span>
      )}
      {/* The close icon is for the pointer only. Keyboard users close a tab with Delete or the tab menu. */}
      <span
        aria-hidden
        className="-mr-1.5 hidden size-5 shrink-0 place-items-center rounded group-aria-selected:grid hover:bg-hover"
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
