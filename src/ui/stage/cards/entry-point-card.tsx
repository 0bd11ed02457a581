import './service.css'
import { memo, useMemo } from 'react'
import { splitKey } from '../../../api/object'
import { viewsOf } from '../../kinds/cluster/views'
import { KindIcon } from '../../marks/kind-icon'
import { subjectOfPath } from '../../session/objects/object-path'
import { useSession } from '../../session/owners/contexts'
import { deriveAsIs } from '../../session/sources/derive'
import { useValue } from '../../session/sources/hooks'
import { StageItem } from '../stage-item'
import { useZoomLevel } from '../surface/zoom-level'

/** The card of an Ingress or Gateway. Shows its first host, or that it has no address yet. */
export const EntryPointCard = memo(function EntryPointCard({ path }: { readonly path: string }) {
  const views = viewsOf(useSession())
  const isDetailed = useZoomLevel() === 'detail'
  const source = useMemo(
    () => deriveAsIs([views.entryPoints], () => views.entryPoints.get().get(path)),
    [views, path],
  )
  const entryPoint = useValue(source)
  if (!entryPoint) return null
  const { kind, namespace, name, address, backends } = entryPoint
  const host = entryPoint.urls[0]?.split('/')[0] ?? address
  const backendNames =
    backends.map(({ service }) => splitKey(service).name).join(', ') || 'no Service'
  return (
    <StageItem
      subject={subjectOfPath(path)}
      aria-description={`${kind} ${name}, ${address || 'no address'}, leads to ${backendNames}`}
      title={`${kind} ${namespace}/${name}: ${address || 'no address'} → ${backendNames}`}
      data-testid="gate"
      data-kind={kind}
      data-object={`${kind}/${name}`}
      data-name={name}
      data-state={address ? 'open' : 'closed'}
      className="service-pill entry-point-pill"
    >
      <KindIcon kind={kind} />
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
          <span className={`pill-note ${address ? 'text-muted' : 'text-amber'}`}>
            {address ? host : 'no address'}
          </span>
        </span>
      )}
    </StageItem>
  )
})
