import { History } from 'lucide-react'
import { useMemo } from 'react'
import type { KubeObject } from '../../../api/object'
import { formatCount } from '../../base/words'
import type { AnnotatedManifest } from '../../commands/manifest/manifest-protocol'
import { tableOf } from '../../kinds/cluster/related'
import { pluralOf } from '../../session/objects/object-path'
import { useSession } from '../../session/owners/contexts'
import type { Session } from '../../session/owners/session'
import { derive } from '../../session/sources/derive'
import { useValue } from '../../session/sources/hooks'
import { kubectlNamespace } from '../run/kubectl-namespace'
import { type Drift, driftOf } from './drift'

/**
 * Warns that Apply would revert a change made in the cluster, for example from a menu or by an
 * autoscaler.
 */
export function DriftNote({ objects }: { readonly objects: AnnotatedManifest['objects'] }) {
  const session = useSession()
  const drifts = useValue(useMemo(() => driftsOf(session, objects), [session, objects]))
  const [first] = drifts
  if (!first) return null
  const others = drifts.length - 1
  const more =
    others > 0
      ? ` ${formatCount(others, 'more field')} ${others === 1 ? 'differs' : 'differ'}, too.`
      : ''
  return (
    <p
      role="status"
      className="flex shrink-0 items-start gap-2 border-b border-line px-3 py-1.5 text-xs text-muted"
      data-testid="drift"
    >
      <History size={14} aria-hidden className="mt-0.5 shrink-0" />
      <span className="min-w-0 break-words">
        {first.name} now has {first.field}: {String(first.live)}. Apply changes it back to{' '}
        {String(first.desired)}.{more}
      </span>
    </p>
  )
}

interface NamedDrift extends Drift {
  readonly name: string
}

/**
 * Derives the drift between the manifest's objects and their live versions. Only kinds that the
 * page already watches are compared.
 */
function driftsOf(session: Session, objects: AnnotatedManifest['objects']) {
  const watched = objects.flatMap((value) => {
    const { apiVersion, kind, metadata } = value as unknown as Partial<KubeObject>
    if (typeof kind !== 'string' || typeof metadata?.name !== 'string') return []
    const group = String(apiVersion).includes('/') ? String(apiVersion).split('/')[0]! : ''
    const table = tableOf(session, { group, resource: pluralOf(kind) })
    const { name, namespace } = metadata
    return table ? [{ value, table, name, namespace }] : []
  })
  const tables = [...new Set(watched.map(({ table }) => table))]
  return derive(tables, () =>
    watched.flatMap(({ value, table, name, namespace }): readonly NamedDrift[] => {
      const live = table.get(`${namespace ?? kubectlNamespace(session)}/${name}`) ?? table.get(name)
      return live ? driftOf(value, live).map((drift) => ({ ...drift, name })) : []
    }),
  )
}
