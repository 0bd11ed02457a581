import { useMemo } from 'react'
import type { KubeObject } from '#engine/api/object'
import { Button } from '../base/controls/button'
import { confirmRemoveFinalizer } from '../commands/objects/remove-finalizer'
import { relatedSources, watchedObjects } from '../kinds/cluster/related'
import { viewsOf } from '../kinds/cluster/views'
import { deletionHolds } from '../kinds/objects/deletion-holds'
import { useSession } from '../session/owners/contexts'
import { deriveAsIs } from '../session/sources/derive'
import { useValue } from '../session/sources/hooks'
import { Breakable, Section } from './parts'
import { ObjectList } from './relations'

/** The section of a Terminating object that lists what keeps it in the API. */
export function DeletionHolds({ object }: { readonly object: KubeObject }) {
  const session = useSession()
  const source = useMemo(() => {
    const { nodeReady } = viewsOf(session)
    return deriveAsIs([...relatedSources(session), nodeReady], () =>
      deletionHolds(object, { objects: watchedObjects(session), nodeReady: nodeReady.get() }),
    )
  }, [session, object])
  const holds = useValue(source)
  if (holds.length === 0) return null
  return (
    <Section title="Deletion waits for">
      <ul className="space-y-2 text-[13px]">
        {holds.map(({ title, sentence, objects = [], foreignFinalizer }) => (
          <li key={title} className="space-y-1 wrap-anywhere" data-testid="deletion-hold">
            <p className="font-semibold">
              <Breakable text={title} />
            </p>
            <p>{sentence}</p>
            {objects.length > 0 && <ObjectList objects={objects} what="objects" showsKind />}
            {foreignFinalizer !== undefined && (
              <Button
                variant="danger"
                aria-label={`Remove finalizer ${foreignFinalizer}`}
                onClick={() => confirmRemoveFinalizer(session, object, foreignFinalizer)}
              >
                Remove finalizer…
              </Button>
            )}
          </li>
        ))}
      </ul>
    </Section>
  )
}
