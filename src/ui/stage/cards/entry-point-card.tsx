import './service.css'
import { memo } from 'react'
import { splitKey } from '#engine/api/object'
import { entryOf, objectId } from '#engine/lab/diagnosis/diagnosis'
import type { EntryPoint } from '#engine/lab/entrances/entry-points'
import { diagnosisOf, stuckText } from '../../kinds/cluster/diagnosis'
import { viewsOf } from '../../kinds/cluster/views'
import { useNamespacePrefix } from '../../kinds/objects/name-index'
import { KindIcon } from '../../marks/kind-icon'
import { subjectOfPath } from '../../session/objects/object-path'
import { useSession } from '../../session/owners/contexts'
import { deriveAsIs } from '../../session/sources/derive'
import { useDerived, useValue } from '../../session/sources/hooks'
import { useStageContext } from '../stage-context'
import { StageItem } from '../stage-item'
import { useZoomLevel } from '../surface/zoom-level'
import { PillWords } from './pill-words'

/** The card of an Ingress or Gateway. Shows its first host, or why its requests fail. */
export const EntryPointCard = memo(function EntryPointCard({ path }: { readonly path: string }) {
  const views = viewsOf(useSession())
  const isDetailed = useZoomLevel() === 'detail'
  const { layout } = useStageContext()
  const entryPoints = useValue(views.entryPoints)
  const entryPoint = entryPoints.get(path)
  const prefix = useNamespacePrefix(
    layout.rows ? undefined : entryPoint?.namespace,
    entryPoint?.name ?? '',
  )
  const problem = useProblem(entryPoint)
  if (!entryPoint) return null
  const { kind, namespace, name, address, backends } = entryPoint
  const host = hostOf(entryPoint)
  // If no other Ingress or Gateway has this host name, the card shows it in place of the object's name.
  const isOwnHost =
    host !== address &&
    [...entryPoints.values()].every((one) => one === entryPoint || hostOf(one) !== host)
  const backendNames =
    backends.map(({ service }) => splitKey(service).name).join(', ') || 'no Service'
  const note = problem ? `, ${problem}` : ''
  return (
    <StageItem
      subject={subjectOfPath(path)}
      aria-description={`${kind} ${prefix}${name}, ${isOwnHost ? `${host}, ` : ''}${address || 'no address'}, leads to ${backendNames}${note}`}
      title={`${kind} ${namespace}/${name}: ${address || 'no address'} → ${backendNames}${note}`}
      data-testid="gate"
      data-kind={kind}
      data-object={`${kind}/${name}`}
      data-name={name}
      data-state={address ? 'open' : 'closed'}
      className="card service-pill"
    >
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
        <PillWords
          cardKey={path}
          icon={<KindIcon kind={kind} />}
          kind={kind}
          name={isOwnHost && !layout.tiers ? host : prefix + name}
          notes={layout.tiers && address ? [host] : []}
          states={problem ? [problem] : address ? [] : ['no address']}
          tone={problem ? 'red' : address ? undefined : 'amber'}
        />
      )}
    </StageItem>
  )
})

const hostOf = ({ urls, address }: EntryPoint) => urls[0]?.split('/')[0] ?? address

/** A few words on why a route of the Ingress or Gateway is stuck. Undefined if none is, or if it has no address. */
function useProblem(entryPoint: EntryPoint | undefined): string | undefined {
  const diagnosis = diagnosisOf(useSession())
  return useDerived(() => {
    const textOf = (owner: string) => {
      const [kind = '', key = ''] = owner.split(' ')
      const entry = entryOf(diagnosis.get(), objectId({ kind, ...splitKey(key) }))
      // If the problem begins in another object, such as the route's Service, only that object's card shows it.
      return entry?.via ? undefined : stuckText(entry)
    }
    const owners = entryPoint?.address ? entryPoint.ruleOwners : []
    return deriveAsIs([diagnosis], () => owners.map(textOf).find(Boolean))
  }, [diagnosis, entryPoint])
}
