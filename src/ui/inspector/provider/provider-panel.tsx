import { splitKey } from '#engine/api/object'
import type { BalancerState, InstanceState, ProviderState } from '#engine/lab/state'
import { NumberInput } from '../../base/controls/fields'
import { setCloudQuota } from '../../commands/machines/provider-commands'
import { priceText, providerView, quotaLabels, targetsText } from '../../kinds/cluster/provider'
import { memoryText } from '../../kinds/machine/capacity'
import { useProvider } from '../../marks/provider-hooks'
import { ToneIcon } from '../../marks/tone-icon'
import { useSession } from '../../session/owners/contexts'
import { useValue } from '../../session/sources/hooks'
import type { Subject } from '../../session/subject'
import { PanelFrame } from '../panel-frame'
import { Actions, ExpandableList, Facts, Hint, Section, StatusSummary, SubjectLink } from '../parts'

const QUOTA_MAX = 100_000

/** The cloud provider's console: the cluster's instances, load balancers, quotas and costs. */
export function ProviderPanel({ subject }: { readonly subject: Subject }) {
  const provider = useProvider()
  if (!provider) return null
  const { counts } = providerView(provider)
  return (
    <PanelFrame
      kind="Cloud provider"
      name="cloud"
      subtitle={`region ${provider.region} · ${counts}`}
      tabs={[
        {
          id: 'overview',
          label: 'Overview',
          content: () => <Console subject={subject} provider={provider} />,
        },
      ]}
    />
  )
}

interface ConsoleProps {
  readonly subject: Subject
  readonly provider: ProviderState
}

function Console({ subject, provider }: ConsoleProps) {
  const { tone, word, sentence, price } = providerView(provider)
  const { instances, balancers, groups, quotas } = provider
  const session = useSession()
  return (
    <>
      <StatusSummary
        tone={`tone-${tone}`}
        word={
          <>
            <ToneIcon tone={tone} /> API {word}
          </>
        }
      >
        {sentence}
      </StatusSummary>
      <Actions subject={subject} />
      <Section title="Costs">
        <Facts facts={[['Per hour', price]]} />
      </Section>
      <Section title="Instances">
        {instances.length === 0 && <Hint>No instances</Hint>}
        <ExpandableList items={instances} what="instances">
          {(instance) => <Instance key={instance.id} instance={instance} />}
        </ExpandableList>
      </Section>
      <Disks />
      <Section title="Autoscaling">
        <Facts
          facts={groups.map(({ name, type, size, min, max }) => [
            name,
            `${size} × ${type} (min ${min}, max ${max})`,
          ])}
        />
      </Section>
      <Section title="Quotas">
        <div className="grid grid-cols-2 gap-x-3 gap-y-2">
          {quotas.map(({ name, used, max }) => (
            <NumberInput
              key={name}
              label={`${quotaLabels[name]}, ${used} used`}
              value={max}
              min={0}
              max={QUOTA_MAX}
              onChange={(next) => void setCloudQuota(session, name, next)}
            />
          ))}
        </div>
      </Section>
      <Section title="Load balancers">
        {balancers.length === 0 && (
          <Hint>No load balancers. A Service of type LoadBalancer gets one.</Hint>
        )}
        <ExpandableList items={balancers} what="load balancers">
          {(balancer) => <Balancer key={balancer.name} balancer={balancer} />}
        </ExpandableList>
      </Section>
    </>
  )
}

function Instance({ instance }: { readonly instance: InstanceState }) {
  const { machine, type, state, millsPerHour } = instance
  return (
    <li className="flex items-baseline gap-2" data-testid="instance" data-name={machine}>
      <SubjectLink subject={{ kind: 'machine', key: machine }}>{machine}</SubjectLink>
      <span className="text-muted">
        {type} · {state}
      </span>
      <span className="ml-auto text-muted tabular-nums">{priceText(millsPerHour)}</span>
    </li>
  )
}

/** Lists the provider's disks, including those whose PersistentVolume has been deleted. */
function Disks() {
  const disks = useValue(useSession().lab)?.storage?.disks ?? []
  if (disks.length === 0) return null
  const totalBytes = disks.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0)
  return (
    <Section title={`Disks (${memoryText(totalBytes)})`}>
      <ExpandableList items={disks} what="disks">
        {({ id, claim, sizeBytes, zone, machine, phase }) => (
          <li key={id} className="flex items-baseline gap-2" title={id} data-testid="cloud-disk">
            <span className="font-medium wrap-anywhere">{splitKey(claim).name || id}</span>
            <span className="text-muted">
              {[
                memoryText(sizeBytes),
                zone && `zone ${zone}`,
                phase === 'attached' ? machine : phase,
              ]
                .filter(Boolean)
                .join(' · ')}
            </span>
          </li>
        )}
      </ExpandableList>
    </Section>
  )
}

function Balancer({ balancer }: { readonly balancer: BalancerState }) {
  const { ip, service } = balancer
  const name = service.slice(service.indexOf('/') + 1)
  return (
    <li className="flex items-baseline gap-2" data-testid="balancer" data-ip={ip}>
      <span className="truncate font-medium tabular-nums" title={ip}>
        {ip}
      </span>
      <SubjectLink subject={{ kind: 'service', key: service }}>{name}</SubjectLink>
      <span className="ml-auto shrink-0 text-muted">{targetsText(balancer)}</span>
    </li>
  )
}
