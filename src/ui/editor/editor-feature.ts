import type { Editor } from '../session/owners/features'
import type { Page } from '../session/owners/page'
import { chartsStore, writeChartTabs } from './chart/charts'
import {
  fileTabs,
  showCommandEdit,
  userFileTabs,
  writeFileTab,
} from './command-edits/command-edits'
import { openInEditor, requestEditorAction } from './editor-commands'
import { deleteClosed, keepClosed } from './tabs/closed-tabs'
import { freeTabNames, refreshWorkshopTabs } from './tabs/earlier-tabs'
import { mergeIntoTab, moveTab } from './tabs/file-changes'
import {
  closeStarter,
  provideFile,
  putFirst,
  restoreStarter,
  showFile,
  withdrawFile,
} from './tabs/lesson-files'
import { newTab, tabsStore } from './tabs/tabs'
import { tabVersion } from './tabs/workshop-tabs'

const loadAnnotationEditor = () => import('./edits/annotation-editor')
const loadSnapshots = () => import('./tabs/tabs-snapshot')

/** Returns what other features can do with a page's editor. */
export function createEditor(page: Page): Editor {
  return {
    open: (name, text) => openInEditor(page, name, text),
    openCommandEdit: (requested) => showCommandEdit(page, requested),
    files: () => fileTabs(page),
    userFiles: () => userFileTabs(page),
    tabVersions: () => tabsStore(page).getState().tabs.map(tabVersion),
    refreshWorkshopTabs: () => refreshWorkshopTabs(page),
    freeTabNames: () => freeTabNames(page),
    leftOutFiles: () => chartsStore(page.run).getState().latest?.leftOut ?? [],
    writeFile: (name, text) => writeFileTab(page, name, text),
    mergeFile: (name, merged) => mergeIntoTab(page, name, merged),
    moveFile: (name, newName) => moveTab(page, name, newName),
    keepClosed: (name, text, replaced) => keepClosed(page, newTab(name, text), replaced),
    deleteClosed: (key) => deleteClosed(page, key),
    writeChartTabs: () => writeChartTabs(page.shown),
    provideFile: (name, text, cursor) => provideFile(page, name, text, cursor),
    withdrawFile: (name, text) => withdrawFile(page, name, text),
    showFile: (name) => showFile(page, name),
    putFirst: (names, active) => putFirst(page, names, active),
    closeStarter: () => closeStarter(page),
    restoreStarter: () => restoreStarter(page),
    takeSnapshot: async () => (await loadSnapshots()).takeSnapshot(page),
    restoreSnapshot: async (snapshot) => (await loadSnapshots()).restoreSnapshot(page, snapshot),
    editAnnotation: async (edit) => (await loadAnnotationEditor()).editAnnotation(page.shown, edit),
    editObjects: async (edits) =>
      (await import('./edits/edit-objects')).editObjects(page.shown, edits),
    apply: () => requestEditorAction(page, 'apply'),
    findOrigin: async (origin) => (await loadAnnotationEditor()).findOrigin(page.shown, origin),
  }
}
