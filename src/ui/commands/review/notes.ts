// What the user should know before a write, in addition to its command and its dry run.
import type { KubeObject } from '#engine/api/object'
import type { Attachment } from '#engine/lab/host/attachment'
import { formatList } from '../../base/words'
import { originOf } from '../objects/object-text'
import { isClusterScoped, namedNamespace } from './steps'
import type { ReviewedWrite } from './write'

export interface ReviewNote {
  readonly tone: 'note' | 'warning'
  readonly text: string
}

const NAMED_MAX = 3

const FLAG_NOTES: readonly (readonly [verb: string, flag: string, note: string])[] = [
  ['drain', '--delete-emptydir-data', 'Evicted pods lose the data in their emptyDir volumes.'],
  ['drain', '--force', "Pods without a controller are deleted too, and aren't recreated."],
  ['delete', '--force', 'The pod is removed at once, but its containers may keep running.'],
]

export function notesOf(
  { args, manifest }: ReviewedWrite,
  attachment: Attachment,
): readonly ReviewNote[] {
  const flagNotes = FLAG_NOTES.filter(([verb, flag]) => args[0] === verb && args.includes(flag))
  const notes = flagNotes.map(([, , text]): ReviewNote => ({ tone: 'warning', text }))
  if (!manifest) return notes
  const origin = originOf(manifest.text)
  const target = `${attachment.context} (${attachment.server})`
  if (origin !== undefined && origin !== target) {
    const text = `This manifest was read from ${origin}, not from this cluster.`
    notes.push({ tone: 'warning', text })
  }
  const implicit = manifest.objects
    .map(({ value }) => value as Partial<KubeObject>)
    .filter((object) => !namedNamespace(object) && !isClusterScoped(object))
    .map(({ kind, metadata }) => `${kind} ${metadata?.name}`)
  if (implicit.length > 0) {
    const subject =
      implicit.length > NAMED_MAX ? `${implicit.length} objects` : formatList(implicit)
    const verb = implicit.length === 1 ? 'names' : 'name'
    const text = `${subject} ${verb} no namespace, so ${attachment.defaultNamespace} is used.`
    notes.push({ tone: 'note', text })
  }
  if (args[0] === 'apply' && manifest.newDefinitions.length > 0) {
    const text = 'In a terminal, run the command again once the new CRDs are established.'
    notes.push({ tone: 'note', text })
  }
  return notes
}
