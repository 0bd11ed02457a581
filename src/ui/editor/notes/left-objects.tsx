import { useEffect } from 'react'
import type { KubeObject } from '#engine/api/object'
import { templateOf } from '#engine/explain/references/pod-template'
import { Button } from '../../base/controls/button'
import { CloseButton } from '../../base/controls/close-button'
import { idOf } from '../../kinds/graph/node-id'
import { namespaceSuffix } from '../../session/objects/listed-objects'
import { groupKindOf, pathOf, subjectOf } from '../../session/objects/object-path'
import { useSession } from '../../session/owners/contexts'
import { runStore } from '../../session/owners/stores'
import { useValue } from '../../session/sources/hooks'
import { type Draft, editorLinkOf } from '../../session/work/editor-link'
import { liveObjectsOf, notedDiagnosisOf, type Predictions } from './use-line-notes'

/** The tab or the app whose text an object last matched, and whether that named no namespace. */
interface Origin extends Pick<Draft, 'followsKubectl'> {
  readonly unit: string
}

/** The origin of each applied object, by its UID. */
const originsStore = runStore<{ readonly [uid: string]: Origin | undefined }>(() => ({}))

const kindAndName = (object: KubeObject) => `${groupKindOf(object)} ${object.metadata.name}`

interface Props {
  readonly unit: string
  readonly predictions: Predictions
}

/** Names the objects that were applied from this text, and are no longer in it. */
export function LeftObjects({ unit, predictions }: Props) {
  const session = useSession()
  const store = originsStore(session.page.run)
  const origins = originsStore.use()
  const drafts = useValue(editorLinkOf(session).drafts)
  const objects = useValue(liveObjectsOf(session))
  const isShown = useValue(notedDiagnosisOf(session)) !== undefined
  useEffect(() => {
    const applied = [...predictions.values()].filter(({ live, effects }) => live && !effects?.[0])
    store.setState(
      Object.fromEntries(
        applied.map(({ live, draft: { followsKubectl } }) => [
          live!.metadata.uid,
          { unit, followsKubectl },
        ]),
      ),
    )
  }, [store, unit, predictions])
  const written = new Set(drafts.map(({ object }) => idOf(object)))
  const following = new Set(
    drafts.filter((draft) => draft.followsKubectl).map(({ object }) => kindAndName(object)),
  )
  const left = [...objects].filter(([id, one]) => {
    const origin = origins[one.metadata.uid!]
    if (origin?.unit !== unit || written.has(id) || one.metadata.deletionTimestamp) return false
    // The text still has the object if only kubectl's namespace has changed since it was applied.
    return !(origin.followsKubectl && following.has(kindAndName(one)))
  })
  const object = (left.find(([, one]) => templateOf(one)) ?? left[0])?.[1]
  if (!object || !isShown) return null
  const title = `${object.kind} ${object.metadata.name}${namespaceSuffix(session.cluster, pathOf(object))}`
  const remove = async () => {
    const { deleteObject } = await import('../../commands/objects/delete-object')
    await deleteObject(session, { path: pathOf(object), subject: subjectOf(object) })
  }
  const keepAll = () =>
    store.setState(Object.fromEntries(left.map(([, one]) => [one.metadata.uid, undefined])))
  return (
    <p
      role="status"
      className="flex items-center gap-1 border-t border-line py-1 pr-1 pl-3 text-xs text-muted"
      data-testid="left-object"
    >
      <span className="min-w-0 flex-1 break-words">
        <b className="text-ink">{title}</b> left this text, but stays in the cluster.
        {left[1] && ` So ${left[2] ? 'do' : 'does'} ${left.length - 1} more.`}
      </span>
      <Button className="h-6 px-2 text-xs" title={`Delete ${title}`} onClick={remove}>
        Delete it
      </Button>
      <CloseButton label="Hide this note" onClick={keepAll} />
    </p>
  )
}
