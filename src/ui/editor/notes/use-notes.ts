import { useEffect, useState } from 'react'
import type { AnnotatedManifest } from '#manifest/protocol'
import type { ManifestClient } from '../../commands/manifest/manifest-client'
import { usePage, useSession } from '../../session/owners/contexts'
import { useAll } from '../../session/sources/hooks'
import { editorDefinitionsStore } from '../monaco/definitions'
import { useShownEditor } from '../shown-editor'
import { tabsStore } from '../tabs/tabs'
import { manifestNotes } from './manifest-notes'

const DEBOUNCE_MS = 500

/**
 * Parses the active tab shortly after each edit, and underlines the fields that aren't simulated.
 * Passes the CRDs of the tab and of the cluster to the editor's schema.
 */
export function useNotes(client: ManifestClient): void {
  const page = usePage()
  const session = useSession()
  const editor = useShownEditor()
  const [objects, setObjects] = useState<AnnotatedManifest['objects']>([])
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined
    let isCurrent = true
    const refresh = async () => {
      const tab = tabsStore(page).getState().active
      // Skip notes for a tab that isn't validated while typing, such as a very large manifest.
      if (!editor?.isChecked()) {
        setObjects([])
        return
      }
      const text = editor.text()
      const parsed = await manifestNotes(session, client, text)
      if (!isCurrent || tabsStore(page).getState().active !== tab) return
      if (editor.text() !== text) return
      const marks = parsed.notes.map(({ range, field, fact, sentence }) => ({
        range,
        message: `\`${field}\` ${fact}. ${sentence}`,
      }))
      editor.markNotes(tab, marks)
      setObjects(parsed.objects)
    }
    const scheduleRefresh = () => {
      clearTimeout(timer)
      timer = setTimeout(() => void refresh(), DEBOUNCE_MS)
    }
    scheduleRefresh()
    const unsubscribe = tabsStore(page).subscribe(({ tabs, active }, before) => {
      const textOf = (all: typeof tabs, id: string) => all.find((tab) => tab.id === id)?.text
      if (active !== before.active || textOf(tabs, active) !== textOf(before.tabs, active))
        scheduleRefresh()
    })
    return () => {
      isCurrent = false
      clearTimeout(timer)
      unsubscribe()
    }
  }, [editor, client, session])
  const definitions = useAll(session.cluster.definitions)
  useEffect(
    () => editorDefinitionsStore(page).setState({ objects: [...definitions, ...objects] }),
    [definitions, objects],
  )
}
