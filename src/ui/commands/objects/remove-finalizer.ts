import type { KubeObject } from '#engine/api/object'
import { namespaceSuffix } from '../../session/objects/listed-objects'
import { kindTitle, pathOf, subjectOf } from '../../session/objects/object-path'
import type { Session } from '../../session/owners/session'
import { setDialog } from '../dialog-state'
import { kubectl } from '../kubectl'
import { objectArgs } from './object-args'

/** Asks for confirmation, and then removes one finalizer with `kubectl patch`. */
export function confirmRemoveFinalizer(session: Session, object: KubeObject, name: string): void {
  const path = `/metadata/finalizers/${object.metadata.finalizers?.indexOf(name)}`
  // The test fails the patch if the list has changed while the dialog was open.
  const patch = JSON.stringify([
    { op: 'test', path, value: name },
    { op: 'remove', path },
  ])
  const target = objectArgs(pathOf(object), session.attachment !== undefined)
  const title = kindTitle(subjectOf(object)) + namespaceSuffix(session.cluster, pathOf(object))
  setDialog(session.page, {
    kind: 'confirm',
    title: `Remove the finalizer ${name}?`,
    text: `The cleanup that it stands for is skipped. Without finalizers, ${title} is deleted. You can't undo this.`,
    submitLabel: 'Remove finalizer',
    run: () => void kubectl(session, ['patch', ...target, '--type=json', '-p', patch]),
  })
}
