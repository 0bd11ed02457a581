import './namespaces.css'
import type { ComponentProps, ReactNode } from 'react'
import type { ResourceQuota } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import type { Rect } from '../../base/rect'
import { fitText, pixelWidth, shorten } from '../../base/text-width'
import { tightestUsage } from '../../kinds/load/resource-quota'
import { subjectOf, subjectOfPath } from '../../session/objects/object-path'
import { useSession } from '../../session/owners/contexts'
import { useAll, useLab } from '../../session/sources/hooks'
import { hidesExplanations, spoilersStore } from '../../session/teaching/spoilers'
import { useListed } from '../../session/view/pointed-at'
import { StageItem } from '../stage-item'
import { placedAt } from '../surface/placement'
import { isIn } from './heading-items'

const NAME_FONT = { size: 12, weight: 620 }
const PADDING = 8
const FOLD_BUTTON_WIDTH = 56

interface FrameProps {
  readonly name: string
  /** Undefined if the frame fills its parent. */
  readonly rect?: Rect | undefined
  /** The factor by which the heading is enlarged. */
  readonly scale?: number
  /** The widths for the name and for the limits, if machines stand between them. */
  readonly columns?: readonly [number, number]
  /** Follows the name in the heading. */
  readonly children?: ReactNode
}

/** The frame around a namespace's objects. Only its heading takes pointer events. */
export default function NamespaceFrame({ name, rect, scale, columns, children }: FrameProps) {
  const style = rect && placedAt(rect, scale)
  const listed = useListed(subjectOfPath(`/api/v1/namespaces/${name}`))
  return (
    <div
      className="placed namespace-frame"
      style={style}
      data-testid="namespace"
      data-name={name}
      data-listed={listed}
      data-rows={columns && ''}
    >
      <NamespaceHeading name={name} columns={columns}>
        {children}
      </NamespaceHeading>
    </div>
  )
}

/** One line with a namespace's name, whether kubectl uses it, and its limits. */
export function NamespaceHeading({ name, columns, children }: Omit<FrameProps, 'rect' | 'scale'>) {
  const { cluster } = useSession()
  const namespace = useAll(cluster.namespaces).find(({ metadata }) => metadata.name === name)
  const limitRanges = useAll(cluster.limitRanges).filter(isIn(name))
  const quotas = useAll(cluster.resourceQuotas).filter(isIn(name))
  // On a real cluster, the page doesn't know the current namespace of the user's kubeconfig.
  const isCurrent = useLab(
    (lab) => !!lab && !lab.isInferred && (lab.kubectlNamespace ?? 'default') === name,
    [name],
  )
  const [left, right] = columns ?? []
  const room = (left ?? Number.POSITIVE_INFINITY) - (children ? FOLD_BUTTON_WIDTH : 0) - PADDING
  const hasKind = pixelWidth(`Namespace ${name}`, NAME_FONT) <= room
  const title = (
    <>
      <span className={hasKind ? 'namespace-kind' : 'sr-only'}>Namespace</span>{' '}
      <b translate="no">{shorten(name, room, NAME_FONT)}</b>
    </>
  )
  return (
    <div className="namespace-heading">
      <div className="fitting" style={{ width: left }}>
        {namespace ? <Item object={namespace}>{title}</Item> : <span>{title}</span>} {children}
      </div>
      <div className="fitting justify-end" style={{ width: right }}>
        {namespace?.metadata.deletionTimestamp && <span className="text-amber">Terminating </span>}
        {quotas.map((quota) => (
          <QuotaMeter key={quota.metadata.name} quota={quota} width={right} />
        ))}
        {limitRanges.map((limitRange) => (
          <Item key={limitRange.metadata.name} object={limitRange}>
            LimitRange
          </Item>
        ))}
        {isCurrent && (
          <span className="namespace-current" data-testid="kubectl-namespace">
            kubectl looks here
          </span>
        )}
      </div>
    </div>
  )
}

function Item({
  object,
  ...rest
}: ComponentProps<'div'> & { readonly object: KubeObject; 'aria-label'?: never }) {
  const { kind, metadata } = object
  return (
    <StageItem
      {...rest}
      subject={subjectOf(object)}
      className="stage-part namespace-item nopan"
      title={`${kind} ${metadata.name}`}
      data-object={`${kind}/${metadata.name}`}
    />
  )
}

function QuotaMeter({
  quota,
  width = Number.POSITIVE_INFINITY,
}: {
  readonly quota: ResourceQuota
  readonly width?: number | undefined
}) {
  const { text = 'without limits', share = 0 } = tightestUsage(quota) ?? {}
  // The usage is always shown, as the API has it, but the word "full" would give away the answer to a challenge.
  const isFull = !spoilersStore.use(hidesExplanations) && share >= 1
  const forms = isFull ? [`Quota: ${text}, full`, 'Quota: full'] : [`Quota: ${text}`, text]
  return (
    <Item object={quota} data-testid="quota" data-full={isFull ? '' : undefined}>
      {fitText(forms, width - PADDING)}
    </Item>
  )
}
