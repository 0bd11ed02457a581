// Writes changes of several objects into their manifests.
import type { KubeObject } from '#engine/api/object'
import type { TextWriteResult } from '#manifest/protocol'
import { idOf } from '../../kinds/graph/node-id'
import type { ManifestEdit, ManualEdit, ObjectEdit } from '../../session/owners/features'
import type { Session } from '../../session/owners/session'
import { kubectlNamespace } from '../run/kubectl-namespace'
import { draftsIn, findManifest } from './find-manifest'
import { type ManualReason, manualEdit } from './manual-edit'
import { enqueue, queueOf, replaceText } from './replace-text'

type Texts = readonly [before: string, after: string]

export function editObjects(
  session: Session,
  edits: readonly ObjectEdit[],
): Promise<ManifestEdit | ManualEdit> {
  return enqueue(session.page, async () => {
    const { client } = queueOf(session.page)
    const manual = (reason: ManualReason) =>
      manualEdit(
        client,
        reason,
        edits.map(({ id, live, edit }) => ({ id, ...edit(live) })),
      )
    const texts = new Map<string, Texts>()
    const units = new Set<string>()
    for (const edit of edits) {
      const found = await findManifest(session, client, edit.id)
      if (!found) return manual('missing')
      const { path, text: before } = found.file
      const after = await editText(session, texts.get(path)?.[1] ?? before, edit)
      if (!after || 'advice' in after) return manual(after ?? 'shared')
      texts.set(path, [before, after.text])
      units.add(found.files[0]?.path ?? path)
    }
    for (const [file, change] of texts) {
      if (!(await replaceText(session, file, change))) return manual('changed')
    }
    const undo = () =>
      enqueue(session.page, async () => {
        for (const [file, [before, after]] of texts) {
          if (!(await replaceText(session, file, [after, before]))) return false
        }
        return true
      })
    return { files: [...texts.keys()], units: [...units], undo }
  })
}

/** Undefined if a field can't be set on its own. */
async function editText(
  session: Session,
  text: string,
  { id, edit }: ObjectEdit,
): Promise<TextWriteResult> {
  const { client } = queueOf(session.page)
  const drafts = await draftsIn(session, client, { path: '', text })
  const { object, place } = drafts.findLast((draft) => idOf(draft.object) === id) ?? {}
  if (!object || !place) return undefined
  const { fields, objects = [] } = edit(object)
  const plan = {
    fields: fields.map((field) => ({ ...field, object: 0 })),
    objects: objects.map((one) => withoutNamespace(one, kubectlNamespace(session))),
  }
  return client.write({ text, locations: [place], plan, places: [] })
}

/** An object in the present namespace probably doesn't name it, so its new neighbor shouldn't. */
function withoutNamespace(object: KubeObject, present: string): KubeObject {
  const { namespace, ...metadata } = object.metadata
  return namespace === present ? { ...object, metadata } : object
}
