import { KindIcon } from '../../marks/kind-icon'
import { useFlows } from '../requests/flow-context'
import { StageItem } from '../stage-item'
import type { AppLink } from './app-map'
import { linkAttributes, linkText } from './app-wire'
import { useCardAttributes, useNodeHue } from './card-parts'

interface Props {
  /** A link from a NetworkPolicy. Its label has the combined effect of all the workload's policies. */
  readonly link: AppLink
}

const sentenceOf = ({ edge }: AppLink) => `${edge?.isDraft ? 'after Apply: ' : ''}${edge?.label}`

interface FenceProps extends Props {
  readonly hasText: boolean
  /** The links that end at the workload. */
  readonly inbound: readonly AppLink[]
}

/** The outline around a workload that NetworkPolicies select. */
export function Fence({ link, hasText, inbound }: FenceProps) {
  const isBlocking = useFlows((flows) =>
    inbound.some(({ id }) => flows[id]?.failure?.at === 'fence'),
  )
  return (
    <div
      className="app-fence"
      data-blocking={isBlocking || undefined}
      data-hue={useNodeHue(link.target)}
    >
      {hasText && (
        <p className="app-sign" title={sentenceOf(link)}>
          <KindIcon kind="NetworkPolicy" />
          <span className="truncate">{sentenceOf(link)}</span>
        </p>
      )}
    </div>
  )
}

/** Shows a workload's only NetworkPolicy as text inside the outline around that workload, instead of as a card. */
export function PolicySign({ link, hasTitle }: Props & { readonly hasTitle: boolean }) {
  const policy = link.source!
  return (
    <StageItem {...useCardAttributes(policy)} className="app-sign" title={linkText(link)}>
      <KindIcon kind={policy.kind} />
      <span className="app-lines" {...linkAttributes(link)}>
        {hasTitle && (
          <span className="app-detail">
            {policy.kind}{' '}
            <b translate="no" className="font-semibold text-ink">
              {policy.name}
            </b>
          </span>
        )}{' '}
        <span className="truncate">{sentenceOf(link)}</span>
      </span>
    </StageItem>
  )
}
