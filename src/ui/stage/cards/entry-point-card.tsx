import './service.css'
import { CircleX } from 'lucide-react'
import { memo } from 'react'
import { splitKey } from '../../../api/object'
import { entryOf, objectId } from '../../../lab/diagnosis/diagnosis'
import type { EntryPoint } from '../../../lab/entrances/entry-points'
import { diagnosisOf, stuckText } from '../../kinds/cluster/diagnosis'
import { viewsOf } from '../../kinds/cluster/views'
import { KindIcon } from '../../marks/kind-icon'
import { subjectOfPath } from '../../session/objects/object-path'
import { useSession } from '../../session/owners/contexts'
import { deriveAsIs } from '../../session/sources/derive'
import { useDerived } from '../../session/sources/hooks'
import { StageItem } from '../stage-item'
import { useZoomLevel } from '../surface/zoom-level'

/** The card of an Ingress or Gateway. Shows its first host, or why its requests fail. */
export const EntryPointCard = memo(function EntryPointCard({ path }: { readonly path: string }) {
  const views = viewsOf(useSession())
  const isDetailed = useZoomLevel() === 'detail'
  const entryPoint = useDerived(
    () => deriveAsIs([views.entryPoints], () => views.entryPoints.get().get(path)),
    [views, path],
  )
  const problem = useProblem(entryPoint)
  if (!entryPoint) return null
  const { kind, namespace, name, address, backends } = entryPoint
  const host = entryPoint.urls[0]?.split('/')[0] ?? address
  const backendNames =
    backends.map(({ service }) => splitKey(service).name).join(', ') || 'no Service'
  const note = problem ? `, ${problem}` : ''
  return (
    <StageItem
      subject={subjectOfPath(path)}
      aria-description={`${kind} ${name}, ${address || 'no address'}, leads to ${backendNames}${note}`}
      title={`${kind} ${namespace}/${name}: ${address || 'no address'} → ${backendNames}${note}`}
      data-testid="gate"
      data-kind={kind}
      data-object={`${kind}/${name}`}
      data-name={name}
      data-state={address ? 'open' : 'closed'}
      className="service-pill entry-point-pill"
    >
      {problem ? <CircleX size={15} aria-hidden className="text-red" /> : <KindIcon kind={kind} />}
      {isDetailed ? (
        <div className="service-detail">
          <div className="truncate">
            <b>{name}</b> <span className="text-muted">{kind}</span>
          </div>
          <div className="truncate text-muted">
            {address || 'no address'} → {backendNames}
          </div>
        </div>
      ) : (
        <span className="pill-words">
          <span>
            {kind} <b>{name}</b>
          </span>{' '}
          {problem ? (
            <span className="pill-note pill-problem">{problem}</span>
          ) : (
            <span className={`pill-note ${address ? 'text-muted' : 'text-amber'}`}>
              {address ? host : 'no address'}
            </span>
          )}
        </span>
      )}
    </StageItem>
  )
})

/** A few words on why one of its routes is stuck. Undefined if none is, or if it has no address. */
function useProblem(entryPoint: EntryPoint | undefined): string | undefined {
  const diagnosis = diagnosisOf(useSession())
  return useDerived(() => {
    const textOf = (owner: string) => {
      const [kind = '', key = ''] = owner.split(' ')
      const entry = entryOf(diagnosis.get(), objectId({ kind, ...splitKey(key) }))
      // An inherited cause is on the card where it begins.
      return entry?.via ? undefined : stuckText(entry)
    }
    const owners = entryPoint?.address ? entryPoint.ruleOwners : []
    return deriveAsIs([diagnosis], () => owners.map(textOf).find(Boolean))
  }, [diagnosis, entryPoint])
}
