// The notes outside the active tab: in an app's tree, and beside a chart's rendered text.
import { useEffect, useState } from 'react'
import { ManifestClient } from '../../commands/manifest/manifest-client'
import { useSession } from '../../session/owners/contexts'
import { derive } from '../../session/sources/derive'
import { useDerived } from '../../session/sources/hooks'
import { type Draft, editorLinkOf } from '../../session/work/editor-link'
import { readDrafts } from '../drafts/read-drafts'
import type { NoteSurface } from '../text/text-editor'
import { NoteIcon, NoteList, noteTone } from './note-list'
import { useLineNotes } from './use-line-notes'

const STATES_BY_SEVERITY = ['stuck', 'waiting', 'unknown', 'ok']

/** The most serious note of a file. A directory, whose path ends in a slash, shows only what is stuck. */
export function FileNote({ path }: { readonly path: string }) {
  const { drafts } = editorLinkOf(useSession())
  const isDirectory = path.endsWith('/')
  // Each object counts as one line, and so gets its most important note.
  const own = useDerived(
    () =>
      derive([drafts], () =>
        drafts
          .get()
          .filter(({ file }) => (isDirectory ? file?.startsWith(path) : file === path))
          .map(({ object }, at) => ({ object, lines: { first: at + 1, last: at + 1 } })),
      ),
    [drafts, path, isDirectory],
  )
  const [note] = useLineNotes(own).toSorted(
    (a, b) =>
      STATES_BY_SEVERITY.indexOf(a.state) - STATES_BY_SEVERITY.indexOf(b.state) ||
      Number(b.type === 'cause') - Number(a.type === 'cause'),
  )
  if (!note || (isDirectory && note.state !== 'stuck')) return null
  return (
    <span
      className="chip toned line-note mr-2 ml-auto max-w-1/2 flex-none text-xs"
      title={note.detail}
      data-testid="file-note"
      data-state={note.state}
      data-tone={noteTone(note)}
    >
      <NoteIcon {...note} />
      <span>{note.text}</span>
    </span>
  )
}

interface RenderedProps {
  readonly surface: NoteSurface
  readonly text: string
  readonly namespace: string
}

export function RenderedNotes({ surface, text, namespace }: RenderedProps) {
  const [read, setRead] = useState({ text: '', drafts: [] as readonly Draft[] })
  useEffect(() => {
    const client = new ManifestClient()
    let isCurrent = true
    void readDrafts(text, { client, defaultNamespace: namespace })
      .then((drafts) => isCurrent && setRead({ text, drafts }))
      .finally(() => client.close())
    return () => {
      isCurrent = false
    }
  }, [text, namespace])
  return <NoteList {...read} surface={surface} notes={useLineNotes(read.drafts)} />
}
