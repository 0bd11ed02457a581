import { inGroup, type PageAction } from '../commands/action'
import type { Session } from '../session/session'
import { unlessHidden } from '../session/spoilers'
import { useView } from '../session/view-settings'
import { awaitedIn, discardAwaited, saveAwaited } from './awaited/awaited'
import {
  openExampleTab,
  openGallery,
  openNewController,
  openNewTab,
  openUrlDialog,
  reopenTab,
  requestEditorAction,
} from './editor-commands'
import { withWorkersOf } from './examples/example'
import { activeTab, useTabs } from './tabs/tabs'
import { textKind } from './text/text-kind'

/**
 * Returns the editor's page actions. Their `keys` are only for display, because the editor binds
 * its own shortcuts.
 */
export function editorActions(): readonly PageAction[] {
  const { active, closed, tabs } = useTabs.getState()
  const notAwaited = awaitedIn(active) ? undefined : 'No command in the terminal waits for this tab'
  const { vimKeys, set } = useView.getState()
  const last = closed.at(-1)
  const { chart, app } = activeTab(useTabs.getState())
  const kind = textKind(activeTab(useTabs.getState()))
  return inGroup('Manifest', [
    {
      id: 'apply',
      label: chart ? 'Install or upgrade the chart' : `Apply the ${app ? 'app' : 'manifest'}`,
      keys: 'Ctrl/Cmd + Enter',
      run: () => requestEditorAction('apply'),
    },
    {
      id: 'apply-and-follow',
      needs: 'clock',
      label: 'Apply and follow: step through what the manifest causes',
      run: () => unlessHidden(() => requestEditorAction('apply-and-follow')),
    },
    {
      id: 'build-image',
      needs: 'setup',
      label: 'Build an image from the Dockerfile…',
      disabled: kind === 'dockerfile' ? undefined : 'Show a tab with a Dockerfile first',
      run: () => requestEditorAction('apply'),
    },
    {
      id: 'run-controller',
      needs: 'xray',
      label: 'Run as controller',
      disabled: kind === 'script' ? undefined : 'Show a .js tab first',
      run: () => requestEditorAction('apply'),
    },
    {
      id: 'test-lesson',
      needs: 'lessons',
      label: 'Test lesson',
      disabled: kind === 'lesson' ? undefined : 'Show a tab with a lesson first',
      run: () => requestEditorAction('apply'),
    },
    {
      id: 'dry-run',
      needs: 'directWrites',
      label: 'Dry run: preview what Apply would change',
      run: () => requestEditorAction('dry-run'),
    },
    {
      id: 'delete-manifest',
      label: `Delete the objects in the ${app ? 'app' : 'manifest'}`,
      run: () => requestEditorAction('delete'),
    },
    {
      id: 'format',
      label: 'Format the manifest',
      keys: 'Shift + Alt + F',
      run: () => requestEditorAction('format'),
    },
    {
      id: 'save-awaited',
      needs: 'terminal',
      label: 'Save the file that a terminal command waits for',
      help: 'Save the file that vi or kubectl edit waits for',
      keys: 'Ctrl/Cmd + S',
      disabled: notAwaited,
      run: () => saveAwaited(active),
    },
    {
      id: 'discard-awaited',
      needs: 'terminal',
      label: 'Discard the file that a terminal command waits for',
      disabled: notAwaited,
      run: () => discardAwaited(active),
    },
    {
      id: 'vim-keys',
      label: `Turn Vim keys ${vimKeys ? 'off' : 'on'}`,
      run: () => set({ vimKeys: !vimKeys }),
    },
    { id: 'gallery', needs: 'lessons', label: 'Examples…', run: openGallery },
    { id: 'new-tab', label: 'New manifest', run: openNewTab },
    { id: 'new-controller', needs: 'xray', label: 'New controller', run: openNewController },
    { id: 'open-url', label: 'Open from URL…', run: openUrlDialog },
    {
      id: 'reopen-tab',
      label: last ? `Reopen ${last.name}` : 'Reopen closed tab',
      disabled: last ? undefined : 'No closed tabs',
      run: reopenTab,
    },
    ...tabs.map(({ id, name }) => ({
      id: `tab ${id}`,
      label: `Manifest: ${name}`,
      run: () => {
        useTabs.getState().show(id)
        requestEditorAction('focus')
      },
    })),
  ])
}

/**
 * Returns one "Open example" action per example. The examples are loaded lazily on the first call.
 */
export async function exampleActions({ lab }: Session): Promise<readonly PageAction[]> {
  const { examples } = await import('./examples')
  return examples.map((example) => ({
    id: `example ${example.id}`,
    label: `Open example: ${example.title}`,
    needs: 'lessons',
    group: `Examples · ${example.topic}`,
    run: () => void openExampleTab(withWorkersOf(lab.get(), example)),
  }))
}
