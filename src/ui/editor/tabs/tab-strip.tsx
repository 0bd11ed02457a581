import { BookOpen, Footprints, X } from 'lucide-react'
import { type KeyboardEvent, Suspense, useEffect, useRef, useState } from 'react'
import { useShallow } from 'zustand/shallow'
import { Button } from '../../base/button'
import { lazyComponent } from '../../base/lazy-component'
import { Needs } from '../../session/capabilities'
import { usePage, useSession } from '../../session/owners/contexts'
import type { Page } from '../../session/owners/page'
import { storyStore } from '../../session/teaching/story-state'
import { type Panel, raisePanel, showManifest } from '../../session/view/panel-order'
import { notify } from '../../session/view/ui-state'
import { saveChartTabs } from '../chart/charts'
import { openGallery, requestEditorAction } from '../editor-commands'
import { TabMenu } from './tab-menu'
import { directoryOf, type Tab } from './tab-storage'
import { findTab, isEdited, tabElementId, tabsStore } from './tabs'

const CloseDialog = lazyComponent(() => import('./close-dialog'))
const RenameDialog = lazyComponent(() => import('./rename-dialog'))

/** The DOM id of the tab panel that shows the active tab's text. */
export const TAB_PANEL_ID = 'manifest-text'

export const FOLLOW_TAB_ID = 'follow-tab'
export const FOLLOW_PANEL_ID = 'follow-content'

export const LESSON_TAB_ID = 'lesson-tab'
export const LESSON_PANEL_ID = 'lesson-content'

interface Props {
  readonly hasLesson: boolean
  readonly hasFollow: boolean
  readonly front: Panel
}

/**
 * The left panel's tab bar: the lesson, the manifests, then Follow. Arrow keys switch tabs, F2 renames, Delete
 * closes, and Enter focuses the text.
 */
export function TabStrip({ hasLesson, hasFollow, front }: Props) {
  const page = usePage()
  const ids = tabsStore.use(useShallow((state) => state.tabs.map(({ id }) => id)))
  const active = tabsStore.use((state) => state.active)
  const session = useSession()
  const list = useRef<HTMLDivElement>(null)
  const [renaming, setRenaming] = useState<string>()
  const [closing, setClosing] = useState<Tab>()
  const { close } = tabsStore(page).getState()
  const showsManifest = front === 'manifest'
  const current = showsManifest ? active : front === 'follow' ? FOLLOW_TAB_ID : LESSON_TAB_ID

  // biome-ignore lint/correctness/useExhaustiveDependencies: other tabs move the selected one
  useEffect(() => {
    const reveal = () =>
      document
        .getElementById(showsManifest ? tabElementId(current) : current)
        ?.scrollIntoView({ block: 'nearest', inline: 'nearest' })
    const observer = new ResizeObserver(reveal)
    observer.observe(list.current!)
    return () => observer.disconnect()
  }, [current, showsManifest, ids])

  const focusActive = () => {
    requestAnimationFrame(() =>
      list.current?.querySelector<HTMLElement>('[aria-selected="true"]')?.focus(),
    )
  }
  const requestClose = async (id: string) => {
    if (directoryOf(tabOf(page, id) ?? {})) await saveChartTabs(session)
    const tab = tabOf(page, id)
    if (tab && isEdited(tab)) setClosing(tab)
    else close(id)
  }
  const requestRename = (id: string) => {
    if (directoryOf(tabOf(page, id) ?? {}))
      notify(page, 'Rename this file with mv in the terminal.')
    else setRenaming(id)
  }
  const onKeyDown = (event: KeyboardEvent) => {
    const all = [
      ...(hasLesson ? [LESSON_TAB_ID] : []),
      ...ids,
      ...(hasFollow ? [FOLLOW_TAB_ID] : []),
    ]
    const index = all.indexOf(current)
    const to = { ArrowLeft: index - 1, ArrowRight: index + 1, Home: 0, End: -1 }[event.key]
    if (to !== undefined) {
      showTab(page, all.at(to % all.length)!)
      focusActive()
    } else if (event.key === 'Delete') {
      if (front === 'follow') storyStore(page).getState().close()
      else if (showsManifest) void requestClose(active)
      focusActive()
    } else if (event.key === 'F2' && showsManifest) requestRename(active)
    else if (event.key === 'Enter' && showsManifest) requestEditorAction(page, 'focus')
    else return
    event.preventDefault()
    event.stopPropagation()
  }
  return (
    <div className="flex h-9 shrink-0 items-stretch border-b border-line bg-page">
      <div
        ref={list}
        role="tablist"
        aria-label={hasFollow ? 'Manifests and Follow' : 'Manifests'}
        className="tab-strip flex min-w-0 flex-1 overflow-x-auto"
        onKeyDown={onKeyDown}
        data-testid="tabs"
      >
        {hasLesson && <LessonTab selected={front === 'lesson'} />}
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
        {hasFollow && <FollowTab selected={front === 'follow'} />}
      </div>
      <div className="flex shrink-0 items-center px-1" hidden={front === 'lesson'}>
        <Needs capability="lessons">
          <Button
            variant="quiet"
            icon={BookOpen}
            className="px-1.5"
            aria-label="Examples"
            title="Browse example manifests"
            onClick={() => openGallery(page)}
            data-testid="examples"
          >
            <span className="examples-label">Examples</span>
          </Button>
        </Needs>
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

const tabOf = (page: Page, id: string) =>
  tabsStore(page)
    .getState()
    .tabs.find((tab) => tab.id === id)

function showTab(page: Page, id: string): void {
  if (id === FOLLOW_TAB_ID) raisePanel(page, 'follow')
  else if (id === LESSON_TAB_ID) raisePanel(page, 'lesson')
  else {
    tabsStore(page).getState().show(id)
    showManifest(page)
  }
}

const tabClass = (selected: boolean) =>
  `group flex max-w-44 shrink-0 items-center gap-1 border-r border-line pl-3 text-[13px] outline-offset-[-3px] ${
    selected ? 'tab-selected bg-surface font-medium' : 'bg-page text-muted hover:bg-hover'
  }`

/** The Lesson tab. It is pinned: it stays in view, and only the lesson's own menu closes it. */
function LessonTab({ selected }: { readonly selected: boolean }) {
  const page = usePage()
  return (
    <button
      type="button"
      role="tab"
      id={LESSON_TAB_ID}
      aria-selected={selected}
      aria-controls={LESSON_PANEL_ID}
      tabIndex={selected ? 0 : -1}
      className={`sticky left-0 pr-3 ${tabClass(selected)}`}
      onClick={() => showTab(page, LESSON_TAB_ID)}
      data-testid="lesson-tab"
    >
      Lesson
    </button>
  )
}

/** The Follow tab. It stays in view when the manifests' tabs scroll. */
function FollowTab({ selected }: { readonly selected: boolean }) {
  const page = usePage()
  const isWhy = storyStore.use((state) => state.request?.question === 'why')
  return (
    <button
      type="button"
      role="tab"
      id={FOLLOW_TAB_ID}
      aria-selected={selected}
      aria-controls={FOLLOW_PANEL_ID}
      tabIndex={selected ? 0 : -1}
      className={`sticky right-0 pr-3 ${tabClass(selected)}`}
      onClick={() => showTab(page, FOLLOW_TAB_ID)}
      data-testid="follow-tab"
    >
      <Footprints size={14} aria-hidden className="narrow-hidden" /> {isWhy ? 'Why?' : 'Follow'}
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

/** The file of a chart or an app shows its base name, and its directory too if another tab has that name. */
function labelOf(page: Page, name: string, tabs: readonly Tab[]): string {
  if (!directoryOf(findTab(page, name) ?? {})) return name
  const parts = name.split('/')
  const namesakes = tabs.filter((tab) => tab.name.split('/').at(-1) === parts.at(-1))
  return parts.slice(namesakes.length > 1 ? -2 : -1).join('/')
}

function TabButton({ id, selected, onShow, onRename, onClose }: TabButtonProps) {
  const page = usePage()
  const name = tabsStore.use((state) => state.tabs.find((tab) => tab.id === id)?.name ?? '')
  const label = tabsStore.use(({ tabs }) => labelOf(page, name, tabs))
  const unkept = tabsStore.use((state) => state.unpersisted.includes(id))
  return (
    <button
      type="button"
      role="tab"
      id={tabElementId(id)}
      aria-selected={selected}
      aria-controls={selected ? TAB_PANEL_ID : undefined}
      tabIndex={selected ? 0 : -1}
      title={unkept ? `${name} (won't survive a reload)` : name}
      className={`pr-1 ${tabClass(selected)}`}
      onClick={onShow}
      onDoubleClick={onRename}
      onAuxClick={(event) => event.button === 1 && onClose()}
      data-testid="tab"
      data-name={name}
    >
      <span className="truncate">{label}</span>
      {unkept && (
        <span className="text-amber">
          <span aria-hidden>•</span>
          <span className="sr-only">won't survive a reload</span>
        </span>
      )}
      {/* The close icon is for the pointer only. Keyboard users close a tab with Delete or the tab menu. */}
      <span
        aria-hidden
        className="invisible grid size-5 shrink-0 place-items-center rounded group-hover:visible hover:bg-hover any-pointer-coarse:group-aria-selected:visible"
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
