import { withWorkersOf } from '#teaching/lessons/examples/example'
import { inGroup, type PageAction } from '../commands/action'
import type { Page } from '../session/owners/page'
import type { Session } from '../session/owners/session'
import { hidesExamples } from '../session/teaching/open-example'
import { unlessHidden } from '../session/teaching/spoilers'
import { viewStore } from '../session/view/view-settings'
import { editorLinkOf } from '../session/work/editor-link'
import { commandEditIn, discardCommandEdit, saveCommandEdit } from './command-edits/command-edits'
import {
  openClosedTabs,
  openExampleTab,
  openGallery,
  openNewController,
  openNewTab,
  openUrlDialog,
  reopenTab,
  requestEditorAction,
} from './editor-commands'
import { pasteManifest } from './paste'
import { shownEditorStore } from './shown-editor'
import { latestClosedTab } from './tabs/closed-tabs'
import { activeTab, tabsStore } from './tabs/tabs'
import { textKind } from './text/text-kind'

/**
 * Returns the editor's page actions. Their `keys` are only for display, because the editor binds
 * its own shortcuts.
 */
export function editorActions(page: Page): readonly PageAction[] {
  const { active, tabs } = tabsStore(page).getState()
  const notAwaited = commandEditIn(page, active)
    ? undefined
    : 'No command in the terminal waits for this tab'
  const { vimKeys, set } = viewStore(page).getState()
  const showPictureAt = editorLinkOf(page.shown).showPictureAt.get()
  const last = latestClosedTab(page)
  const { chart, app } = activeTab(tabsStore(page).getState())
  const kind = textKind(activeTab(tabsStore(page).getState()))
  return inGroup('Manifest', [
    {
      id: 'apply',
      label: chart ? 'Install or upgrade the chart' : `Apply the ${app ? 'app' : 'manifest'}`,
      keys: 'Ctrl/Cmd + Enter',
      run: () => requestEditorAction(page, 'apply'),
    },
    {
      id: 'apply-and-follow',
      needs: 'clock',
      label: 'Apply step by step: watch what each component does',
      run: () => unlessHidden(page, () => requestEditorAction(page, 'apply-and-follow')),
    },
    {
      id: 'build-image',
      needs: 'setup',
      label: 'Build an image from the Dockerfile…',
      disabled: kind === 'dockerfile' ? undefined : 'Show a tab with a Dockerfile first',
      run: () => requestEditorAction(page, 'apply'),
    },
    {
      id: 'run-controller',
      needs: 'xray',
      label: 'Run as controller',
      disabled: kind === 'script' ? undefined : 'Show a .js tab first',
      run: () => requestEditorAction(page, 'apply'),
    },
    {
      id: 'test-lesson',
      needs: 'lessons',
      label: 'Test lesson',
      disabled: kind === 'lesson' ? undefined : 'Show a tab with a lesson first',
      run: () => requestEditorAction(page, 'apply'),
    },
    {
      id: 'dry-run',
      needs: 'directWrites',
      label: 'Dry run: preview what Apply would change',
      run: () => requestEditorAction(page, 'dry-run'),
    },
    {
      id: 'delete-manifest',
      label: `Delete the objects in the ${app ? 'app' : 'manifest'}`,
      objectName: app ? 'app' : 'manifest',
      run: () => requestEditorAction(page, 'delete'),
    },
    {
      id: 'format',
      label: 'Format the manifest',
      keys: 'Shift + Alt + F',
      run: () => requestEditorAction(page, 'format'),
    },
    {
      id: 'show-picture',
      label: "Show what the cursor's line does",
      keys: 'Alt + Enter',
      disabled: showPictureAt ? undefined : 'Open a manifest in the editor first',
      run: () =>
        showPictureAt?.(shownEditorStore(page).getState().shown?.editor.cursor().line ?? 1),
    },
    {
      id: 'save-awaited',
      needs: 'terminal',
      label: 'Save the file that a terminal command waits for',
      help: 'Save the file that vi or kubectl edit waits for',
      keys: 'Ctrl/Cmd + S',
      disabled: notAwaited,
      run: () => saveCommandEdit(page, active),
    },
    {
      id: 'discard-awaited',
      needs: 'terminal',
      label: 'Discard the file that a terminal command waits for',
      disabled: notAwaited,
      run: () => discardCommandEdit(page, active),
    },
    {
      id: 'vim-keys',
      label: `Turn Vim keys ${vimKeys ? 'off' : 'on'}`,
      run: () => set({ vimKeys: !vimKeys }),
    },
    { id: 'gallery', needs: 'lessons', label: 'Examples…', run: () => openGallery(page) },
    { id: 'new-tab', label: 'New manifest', run: () => openNewTab(page) },
    { id: 'paste-manifest', label: 'Paste a manifest', run: () => void pasteManifest(page) },
    {
      id: 'new-controller',
      needs: 'xray',
      label: 'New controller',
      run: () => openNewController(page),
    },
    { id: 'open-url', label: 'Open from URL…', run: () => openUrlDialog(page) },
    {
      id: 'reopen-tab',
      label: last ? `Reopen ${last.tab.name}` : 'Reopen closed tab',
      disabled: last ? undefined : 'No closed tabs',
      run: () => last && reopenTab(page, last),
    },
    { id: 'closed-tabs', label: 'Closed tabs…', run: () => openClosedTabs(page) },
    ...tabs.map(({ id, name }) => ({
      id: `tab ${id}`,
      label: `Manifest: ${name}`,
      run: () => {
        tabsStore(page).getState().show(id)
        requestEditorAction(page, 'focus')
      },
    })),
  ])
}

/**
 * Returns one "Open example" action per example. The examples are loaded lazily on the first call.
 */
export async function exampleActions({ page, lab }: Session): Promise<readonly PageAction[]> {
  if (hidesExamples(page)) return []
  const { examples } = await import('#teaching/lessons/examples/catalog')
  return examples.map((example) => ({
    id: `example ${example.id}`,
    label: `Open example: ${example.title}`,
    needs: 'lessons',
    group: `Examples · ${example.topic}`,
    run: () => void openExampleTab(page, withWorkersOf(lab.get(), example)),
  }))
}
