import type { KubeObject } from '#engine/api/object'
import { kindOf, statusOf } from '../kinds/built-in-kinds'
import { findObject, ownedDirectly, relatedSources, relatedTo } from '../kinds/cluster/related'
import { viewsOf } from '../kinds/cluster/views'
import { byKind, ownerChain } from '../kinds/objects/relations'
import { pluralKind } from '../kinds/others/custom-resource'
import { Explanation } from '../marks/explanation'
import { ToneIcon } from '../marks/tone-icon'
import { supports } from '../session/capabilities'
import { customKinds, subjectOf, subjectOfPath, typedKeyOf } from '../session/objects/object-path'
import { useSession } from '../session/owners/contexts'
import { derive } from '../session/sources/derive'
import { useDerived, useValue } from '../session/sources/hooks'
import { ExpandableList, Hint, Section, SubjectLink } from './parts'

/** Shows an object's chain of owners up to the root, and its direct dependents. */
export function Relations({ object }: { readonly object: KubeObject }) {
  const session = useSession()
  const { owners, dependents } = useDerived(
    () =>
      derive(relatedSources(session), () => ({
        owners: ownerChain(object, (path) => findObject(session, path)),
        dependents: byKind(ownedDirectly(session, object)),
      })),
    [session, object],
  )
  // The page doesn't list every kind of a real cluster, so an owner that it lacks may exist.
  const isSimulated = supports(session, 'xray')
  const chain = [...owners].reverse()
  return (
    <Section title="Owners">
      <div data-testid="owners">
        {chain.length === 0 ? (
          <Hint>
            No owner.{' '}
            <Explanation>{kindOf(object).expires ?? 'It stays until you delete it.'}</Explanation>
          </Hint>
        ) : (
          <ol className="text-[13px]">
            {chain.map(({ kind, name, path, object: found }, depth) => (
              <li key={path} style={{ paddingLeft: depth * 14 }} className="py-0.5">
                {depth > 0 && <Elbow />}
                <span className="text-muted">{kind} </span>
                <SubjectLink subject={subjectOfPath(path)}>{name}</SubjectLink>
                {!found && (
                  <span className="text-muted"> ({isSimulated ? 'not found' : 'not visible'})</span>
                )}
              </li>
            ))}
            <li style={{ paddingLeft: chain.length * 14 }} className="py-0.5">
              <Elbow />
              <span className="text-muted">{object.kind} </span>
              <span className="font-medium wrap-anywhere">{object.metadata.name}</span>
              <span className="text-muted"> (this)</span>
            </li>
          </ol>
        )}
      </div>
      {dependents.map(({ kind, objects }) => (
        <div
          key={kind}
          className="mt-2"
          data-testid="owned"
          data-kind={kind}
          data-count={objects.length}
        >
          <p className="mb-1 text-[13px] text-muted">
            Owns {objects.length} {objects.length === 1 ? kind : plural(kind)}
          </p>
          <ObjectList objects={objects} what={plural(kind)} />
        </div>
      ))}
    </Section>
  )
}

function Elbow() {
  return (
    <span className="mr-1 text-muted" aria-hidden>
      └
    </span>
  )
}

export function plural(kind: string): string {
  const custom = [...customKinds.values()].find((one) => one.kind === kind)
  if (custom) return pluralKind(custom)
  if (/(?:s|x|ch|sh)$/.test(kind)) return kind.endsWith('points') ? kind : `${kind}es`
  return /[^aeiou]y$/.test(kind) ? `${kind.slice(0, -1)}ies` : `${kind}s`
}

/** Lists objects by name, each with a status icon and label. */
export function ObjectList({
  objects,
  what,
  showsKind = false,
}: {
  readonly objects: readonly KubeObject[]
  readonly what: string
  readonly showsKind?: boolean
}) {
  return (
    <ExpandableList items={objects} what={what}>
      {(object) => <ObjectLine key={typedKeyOf(object)} object={object} showsKind={showsKind} />}
    </ExpandableList>
  )
}

function ObjectLine({
  object,
  showsKind,
}: {
  readonly object: KubeObject
  readonly showsKind: boolean
}) {
  const session = useSession()
  const subject = subjectOf(object)
  useValue(viewsOf(session).nodeReady)
  const { tone, word } = statusOf(object, relatedTo(session, subject, object).related)
  return (
    <li className="flex items-baseline gap-1.5">
      <span className="self-center">
        <ToneIcon tone={tone} size={13} />
      </span>
      {showsKind && <span className="text-muted">{object.kind}</span>}
      <SubjectLink subject={subject}>{object.metadata.name}</SubjectLink>
      <span className="ml-auto shrink-0 text-xs text-muted">{word}</span>
    </li>
  )
}
