import { useSession } from '../../session/owners/contexts'
import type { LiveObjectState } from '../live-object'
import { Hint } from '../parts'
import { draftsStore } from './drafts'
import { keepDrafts } from './keep-drafts'
import { YamlEditor } from './yaml-editor'
import { YamlReader } from './yaml-reader'

interface Props {
  readonly path: string
  readonly live: LiveObjectState
}

/**
 * The inspector's YAML tab, where the user reads, copies, edits and applies the live object. It is
 * loaded lazily.
 */
export default function YamlTab({ path, live }: Props) {
  const session = useSession()
  const key = `${session.id} ${path}`
  const draft = draftsStore.use((state) => state.drafts[key])
  const save = draftsStore.use((state) => state.save)
  if (live.state === 'loading') return <Hint>Loading…</Hint>
  if (draft) return <YamlEditor path={path} draftKey={key} draft={draft} live={live} />
  if (live.state === 'absent') return <Hint>{live.message}</Hint>
  return (
    <YamlReader
      object={live.object}
      isDeleted={live.state === 'gone'}
      onEdit={(text) => {
        keepDrafts(session)
        save(key, { text, base: live.object })
      }}
    />
  )
}
