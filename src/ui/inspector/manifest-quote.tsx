import { useEffect, useState } from 'react'
import { type KubeObject, keyOf } from '#engine/api/object'
import { objectId } from '#engine/lab/diagnosis/diagnosis'
import { markedRemarksOf } from '#engine/lab/diagnosis/text'
import { diagnosisOf, entryFor } from '../kinds/cluster/diagnosis'
import { idOf } from '../kinds/graph/node-id'
import { graphOf } from '../kinds/graph/source'
import { imageProblems, unpulledOf } from '../kinds/graph/unpulled'
import { useSession } from '../session/owners/contexts'
import type { CallOrigin, FoundField } from '../session/owners/features'
import { useValue } from '../session/sources/hooks'
import { editorLinkOf } from '../session/work/editor-link'

/** Quotes the line of an object's manifest that is at fault, or else its kind. A wide window shows the editor. */
export function ManifestQuote({ object }: { readonly object: KubeObject }) {
  const session = useSession()
  const { declared, workloadOfPod, objectOf } = graphOf(session)
  const { edges } = useValue(declared)
  const unpulled = useValue(unpulledOf(session))
  const id = (object.kind === 'Pod' && workloadOfPod(keyOf(object))) || idOf(object)
  const problem =
    imageProblems(objectOf(id).get() ?? object, unpulled)[0] ??
    edges.find(({ from, isDraft, problem }) => from === id && !isDraft && problem)?.problem
  const [warning] = markedRemarksOf(entryFor(useValue(diagnosisOf(session)), object))
  const { source } = warning ?? {}
  const isOwn = source?.type === 'object' && objectId(source.object) === warning?.id
  const field = useField({ id, path: problem?.path ?? (isOwn ? source.field : ['kind']) })
  // The search is asynchronous, and its result must not move the buttons below during a click.
  const reservesRoom = useValue(editorLinkOf(session).drafts).some(
    (draft) => (draft.lines || draft.file) && idOf(draft.object) === id,
  )
  if (!field && !reservesRoom) return null
  return (
    <button
      type="button"
      className="mb-3 block w-full rounded-lg border border-line px-3 py-1.5 text-left text-xs hover:bg-hover disabled:invisible min-[1600px]:hidden"
      data-testid="manifest-quote"
      disabled={!field}
      onClick={field?.show}
    >
      <span className="font-medium wrap-anywhere text-accent">
        {field?.file}, line {field?.line}
      </span>
      <code className="block overflow-hidden font-mono text-ellipsis whitespace-pre">
        {field?.text ?? ' '}
      </code>
    </button>
  )
}

/** Finds a field in the editor's files, also after an edit. Undefined while no file has it. */
export function useField(origin: CallOrigin | undefined): FoundField | undefined {
  const session = useSession()
  const { editor } = session.page.features
  const drafts = useValue(editorLinkOf(session).drafts)
  const [found, setFound] = useState<FoundField>()
  // biome-ignore lint/correctness/useExhaustiveDependencies: the drafts stand for the text
  useEffect(() => {
    let isCurrent = true
    if (origin) void editor?.findOrigin(origin).then((field) => isCurrent && setFound(field))
    return () => {
      isCurrent = false
    }
  }, [editor, origin?.id, origin?.path.join(), drafts])
  // The text may have changed since the search.
  const show = async () => origin && (await editor?.findOrigin(origin))?.show()
  return origin && found && { ...found, show }
}
