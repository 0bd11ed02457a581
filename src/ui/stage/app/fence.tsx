import { KindIcon } from '../../marks/kind-icon'
import { StageItem } from '../stage-item'
import type { AppLink } from './app-map'
import { linkAttributes, linkText } from './app-wire'
import { useCardAttributes, useNodeHue } from './card-parts'

interface Props {
  /** A link from a NetworkPolicy. Its label has the combined effect of all the workload's policies. */
  readonly link: AppLink
}

const sentenceOf = ({ edge }: AppLink) => `${edge?.isDraft ? 'after Apply: ' : ''}${edge?.label}`

/** The outline around a workload that NetworkPolicies select. */
export function Fence({ link, hasText }: Props & { readonly hasText: boolean }) {
  return (
    <div className="app-fence" data-hue={useNodeHue(link.target)}>
      {hasText && (
        <p className="app-sign" title={sentenceOf(link)}>
          <KindIcon kind="NetworkPolicy" />
          <span className="truncate">{sentenceOf(link)}</span>
        </p>
      )}
    </div>
  )
}

/** The card of a fence's only policy, which is the fence's line of text. */
export function PolicySign({ link }: Props) {
  const policy = link.source!
  return (
    <StageItem {...useCardAttributes(policy)} className="app-sign" title={linkText(link)}>
      <KindIcon kind={policy.kind} />
      <span className="app-lines flex-1 justify-between" data-inline {...linkAttributes(link)}>
        <span className="truncate">{sentenceOf(link)}</span>{' '}
        <span className="text-muted">{policy.name}</span>
      </span>
    </StageItem>
  )
}
