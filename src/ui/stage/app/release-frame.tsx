import { Package } from 'lucide-react'
import type { GraphNode } from '../../kinds/graph/graph'

interface Props {
  readonly release: NonNullable<GraphNode['release']>
  /** The namespace whose frame is around this one. Undefined if there is none. */
  readonly within: string | undefined
}

/** The outline and the heading of a Helm release's cards. */
export function ReleaseFrame({ release, within }: Props) {
  const { name, namespace, revision, status = 'deployed' } = release
  return (
    <div className="app-release" data-testid="app-release">
      <p className="app-sign" title={`helm history ${name} -n ${namespace}`}>
        <Package size={15} aria-hidden className="kind-icon" />
        <span className="app-title">
          Helm release <b>{name}</b>
          {namespace !== (within ?? 'default') && ` · ${namespace}`}
        </span>{' '}
        {revision !== undefined && <span className="chip tone-grey">revision {revision}</span>}{' '}
        {status !== 'deployed' && (
          <b className={status === 'failed' ? 'text-red' : 'text-amber'}>{status}</b>
        )}
      </p>
    </div>
  )
}
