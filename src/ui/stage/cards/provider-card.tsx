import './machine.css'
import './provider.css'
import { Cloud, CloudAlert, CloudOff } from 'lucide-react'
import { memo } from 'react'
import { providerSubject, providerView } from '../../kinds/cluster/provider'
import { useProvider } from '../../marks/provider-hooks'
import { StageItem } from '../stage-item'

const ICONS = { green: Cloud, amber: CloudAlert, red: CloudOff } as const

/**
 * The card of the cloud provider. Shows the state of the provider's API and the total cost of all
 * cloud resources.
 */
export const ProviderCard = memo(function ProviderCard() {
  const provider = useProvider()
  if (!provider) return null
  const { tone, word, sentence, price, counts } = providerView(provider)
  const Icon = ICONS[tone]
  const isWorking = provider.api === 'ok'
  return (
    <StageItem
      subject={providerSubject}
      aria-description={`Cloud provider, API ${word}, ${counts}, ${price}`}
      title={`${counts}, ${price}. ${sentence}`}
      data-testid="provider"
      data-api={provider.api}
      className="card entrance provider"
    >
      <Icon size={15} aria-hidden className={`text-${tone}`} />
      <span className="provider-name font-semibold">cloud</span>
      <span className="provider-counts text-xs text-muted">{counts}</span>
      {isWorking ? (
        <span className="ml-auto text-xs text-muted tabular-nums">{price}</span>
      ) : (
        <span className={`chip ml-auto tone-${tone}`}>{word}</span>
      )}
    </StageItem>
  )
})
