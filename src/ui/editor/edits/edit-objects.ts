// Writes changes of several objects into their manifests.
import type { KubeObject } from '../../../api/object'
import type { ManifestClient } from '../../commands/manifest/manifest-client'
import { idOf } from '../../kinds/graph/node-id'
import type { ManifestEdit, ManualEdit, ObjectEdit } from '../../session/owners/features'
import type { Session } from '../../session/owners/session'
import { kubectlNamespace } from '../run/kubectl-namespace'
import { draftsIn, findManifest } from './find-manifest'
import { enqueue, queueOf, replaceText } from './replace-text'

const ADVICE = {
  missing:
    'No open tab has a plain, valid manifest for this. Make the change in its chart, overlay or file:',
  shared: 'The manifest shares this part through a YAML anchor. Make the change yourself:',
  changed: 'The tab has changed meanwhile. Try again, or make the change yourself:',
}

type Texts = readonly [before: string, after: string]

export function editObjects(
  session: Session,
  edits: readonly ObjectEdit[],
): Promise<ManifestEdit | ManualEdit> {
  return enqueue(session.page, async () => {
    const { client } = queueOf(session.page)
    const manual = async (advice: string) => ({ advice, text: await listEdits(client, edits) })
    const texts = new Map<string, Texts>()
    const units = new Set<string>()
    for (const edit of edits) {
      const found = await findManifest(session, client, edit.id)
      if (!found) return manual(ADVICE.missing)
      const { path, text: before } = found.file
      const after = await editText(session, texts.get(path)?.[1] ?? before, edit)
      if (after === undefined) return manual(ADVICE.shared)
      texts.set(path, [before, after])
      units.add(found.files[0]?.path ?? path)
    }
    for (const [file, change] of texts) {
      if (!(await replaceText(session, file, change))) return manual(ADVICE.changed)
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
): Promise<string | undefined> {
  const { client } = queueOf(session.page)
  const drafts = await draftsIn(session, client, { path: '', text })
  const { object, place } = drafts.findLast((draft) => idOf(draft.object) === id) ?? {}
  if (!object || !place) return undefined
  const { fields, objects = [] } = edit(object)
  let result: string | undefined = text
  for (const { path, value } of fields) {
    result &&= await client.setField(
      result,
      { document: place.document, path: [...place.path, ...path] },
      value,
    )
  }
  if (result === undefined || objects.length === 0) return result
  const documents = await client.toYaml(
    objects.map((one) => withoutNamespace(one, kubectlNamespace(session))),
  )
  const added = documents.map((document) => `\n---\n${document.trimEnd()}`).join('')
  return result.trimEnd() + `${added}\n`.replaceAll('\n', text.includes('\r\n') ? '\r\n' : '\n')
}

/** An object in the present namespace probably doesn't name it, so its new neighbor shouldn't. */
function withoutNamespace(object: KubeObject, present: string): KubeObject {
  const { namespace, ...metadata } = object.metadata
  return namespace === present ? { ...object, metadata } : object
}

/** Lists each field with its new value, and each new object. */
async function listEdits(client: ManifestClient, edits: readonly ObjectEdit[]): Promise<string> {
  const pathText = (path: readonly (string | number)[]) =>
    path.join('.').replace(/\.(\d+)/g, '[$1]')
  const values = edits.flatMap(({ id, live, edit }) => {
    const { fields, objects = [] } = edit(live)
    const byPath = Object.fromEntries(fields.map(({ path, value }) => [pathText(path), value]))
    return [...(fields.length > 0 ? [{ [id]: byPath }] : []), ...objects]
  })
  return (await client.toYaml(values)).join('---\n')
}
