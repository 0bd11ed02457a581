import { useEffect } from 'react'
import { ManifestClient } from '../../commands/manifest/manifest-client'
import { graphOf } from '../../kinds/graph/source'
import { useSession } from '../../session/owners/contexts'
import { hidesExplanations, spoilersStore } from '../../session/teaching/spoilers'
import type { Draft } from '../../session/work/editor-link'
import { kubectlNamespace } from '../run/kubectl-namespace'
import { activeTab, tabsStore } from '../tabs/tabs'
import type { TextEditor } from '../text/text-editor'
import { textKind } from '../text/text-kind'
import { indexMatchingFields } from './matching-fields'
import type { MatchingFieldsAt } from './surface'
import { valueCompleter } from './value-completer'

/** Has the editor highlight matching fields and complete values, unless explanations are hidden. */
export function useMatchingFields(editor: TextEditor | undefined, drafts: readonly Draft[]): void {
  const session = useSession()
  const isHidden = spoilersStore.use(hidesExplanations)
  const isManifest = tabsStore.use((state) => textKind(activeTab(state)) === 'manifest')
  const surface = isManifest && !isHidden ? editor?.matches : undefined
  useEffect(() => {
    const text = drafts.find((draft) => draft.text)?.text
    if (!surface || !text) return
    let index: MatchingFieldsAt | undefined
    return surface.highlight(text, (position) => {
      index ??= indexMatchingFields(drafts)
      return index(position)
    })
  }, [surface, drafts])
  useEffect(() => {
    if (!surface) return
    const client = new ManifestClient()
    const readContext = () => {
      const { tabs, active } = tabsStore(session.page).getState()
      const others = tabs.filter((tab) => tab.id !== active && textKind(tab) === 'manifest')
      return {
        otherTexts: others.map(({ text }) => text),
        live: graphOf(session).objects.get(),
        defaultNamespace: kubectlNamespace(session),
      }
    }
    const stop = surface.complete(valueCompleter(client, readContext))
    return () => {
      stop()
      client.close()
    }
  }, [surface, session])
}
