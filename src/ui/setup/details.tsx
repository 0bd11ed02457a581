import { Dices } from 'lucide-react'
import type { ReactNode } from 'react'
import { managedBy } from '#engine/lab/spec/presets'
import { regions } from '#engine/lab/spec/regions'
import {
  type ClusterSpec,
  type ExpanderName,
  expanderNames,
  type ManagedName,
  managedOf,
  mastersMax,
  type ProviderName,
  type RuntimeName,
  runtimeNames,
} from '#engine/lab/spec/spec'
import { Button } from '../base/controls/button'
import { NumberInput, RadioButtons, TextField } from '../base/controls/fields'
import { Toggle } from '../base/controls/toggle'
import { workerRuntimes } from '../kinds/machine/runtimes'
import { type QuantityField, validateSpecQuantity } from '../session/engine/spec-validation'
import type { SetupForm } from './draft'
import { latencyMaxMicros } from './explain'

const SEED_MAX = 4_294_967_295
/** The upper limit of pods per node, because a node's pod CIDR has 254 addresses. */
const PODS_MAX = 250

interface Props {
  readonly form: SetupForm
}

/** The detailed settings of a new cluster: everything except the number of masters and workers. */
export function ClusterDetails({ form }: Props) {
  return (
    <div className="grid items-start gap-x-6 gap-y-5 min-[700px]:grid-cols-3">
      <Machines form={form} />
      <ControlPlane form={form} />
      <Provider form={form} />
    </div>
  )
}

function Column({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <fieldset className="grid grid-cols-2 items-end gap-x-3 gap-y-3">
      <legend className="mb-2 text-xs font-medium text-muted">{title}</legend>
      {children}
    </fieldset>
  )
}

const runtimeChoices = [
  ...workerRuntimes.map(({ value, label }) => ({ value: value as string, label })),
  { value: runtimeNames.join(), label: 'One of each' },
]

function Machines({ form }: Props) {
  const { draft, change } = form
  return (
    <Column title="Machines">
      <Quantity form={form} field="workerCpu" label="Worker CPU" hint="4, 500m" />
      <Quantity form={form} field="workerMemory" label="Memory" hint="8Gi" />
      <Quantity form={form} field="masterCpu" label="Master CPU" hint="2" />
      <Quantity form={form} field="masterMemory" label="Memory" hint="4Gi" />
      <NumberInput
        label="Pods per node"
        value={draft.podsPerNode}
        min={1}
        max={PODS_MAX}
        onChange={(podsPerNode) => change({ podsPerNode })}
      />
      <div className="grid grid-cols-[1fr_auto] items-end gap-x-1">
        <NumberInput
          label="Seed"
          value={draft.seed}
          min={0}
          max={SEED_MAX}
          onChange={(seed) => change({ seed })}
        />
        <Button
          className="h-8 px-2"
          aria-label="Random seed"
          title="Random seed. The same seed gives the same run."
          onClick={() => change({ seed: crypto.getRandomValues(new Uint32Array(1))[0]! })}
        >
          <Dices size={16} aria-hidden />
        </Button>
      </div>
      <div className="col-span-2">
        <RadioButtons
          label="Container runtime of the workers"
          value={draft.runtimes.join()}
          choices={runtimeChoices}
          onChange={(runtimes) => change({ runtimes: runtimes.split(',') as RuntimeName[] })}
        />
      </div>
    </Column>
  )
}

type Manager = 'you' | ManagedName

const managerChoices: readonly { value: Manager; label: string }[] = [
  { value: 'you', label: 'You' },
  { value: 'plain', label: 'Provider' },
  { value: 'gke', label: 'GKE' },
  { value: 'eks', label: 'EKS' },
  { value: 'aks', label: 'AKS' },
]

/**
 * Returns the spec changes for switching the control plane to self-managed or to a provider. Each
 * provider has its own regions, so the region and zones may change too.
 */
function changesForManager(manager: Manager, draft: ClusterSpec): Partial<ClusterSpec> {
  const managed = manager === 'you' ? 'plain' : manager
  const hosted = manager !== 'you'
  const providerRegions = regions[managed]
  const region = providerRegions.find(({ name }) => name === draft.region)
    ? undefined
    : providerRegions[0]
  const regionAndZones = region ? { region: region.name, zones: region.zones } : {}
  const { podsPerNode = draft.podsPerNode } = managedBy(managed)
  const cloud = hosted ? ({ provider: 'cloud', etcdMachines: 0 } as const) : {}
  return { hosted, managed, podsPerNode, ...regionAndZones, ...cloud }
}

function ControlPlane({ form: { draft, change } }: Props) {
  const manager = draft.hosted ? managedOf(draft) : 'you'
  return (
    <Column title="Control plane and network">
      <div className="col-span-2">
        <RadioButtons
          label="Masters run by"
          value={manager}
          choices={managerChoices}
          onChange={(next) => change(changesForManager(next, draft))}
        />
      </div>
      <NumberInput
        label="etcd machines"
        value={draft.etcdMachines}
        min={0}
        max={mastersMax}
        disabled={draft.hosted}
        onChange={(etcdMachines) => change({ etcdMachines })}
      />
      <p className="pb-1 text-xs text-muted">With 0, etcd runs on the masters.</p>
      <NumberInput
        label="Latency, ms"
        value={draft.latencyMicros / 1000}
        min={0.1}
        max={latencyMaxMicros / 1000}
        step={0.1}
        onChange={(millis) => change({ latencyMicros: Math.round(millis * 1000) })}
      />
      <NumberInput
        label="Extra to workers, ms"
        value={draft.edgeLatencyMicros / 1000}
        min={0}
        max={latencyMaxMicros / 1000}
        onChange={(millis) => change({ edgeLatencyMicros: Math.round(millis * 1000) })}
      />
      <div className="col-span-2 grid grid-cols-[auto_auto] justify-start gap-x-4 gap-y-2">
        <Toggle isOn={draft.ingress} onChange={(ingress) => change({ ingress })}>
          Ingress and Gateway
        </Toggle>
        <Toggle isOn={draft.storage} onChange={(storage) => change({ storage })}>
          Storage driver
        </Toggle>
        <Toggle isOn={draft.metrics} onChange={(metrics) => change({ metrics })}>
          metrics-server
        </Toggle>
        <Toggle isOn={draft.dualStack} onChange={(dualStack) => change({ dualStack })}>
          Dual-stack (IPv4/IPv6)
        </Toggle>
      </div>
    </Column>
  )
}

const providerChoices: readonly { value: ProviderName; label: string }[] = [
  { value: 'none', label: 'None' },
  { value: 'metallb', label: 'MetalLB' },
  { value: 'cloud', label: 'Cloud' },
]

const expanders = expanderNames.map((value: ExpanderName) => ({ value, label: value }))

function Provider({ form }: Props) {
  const { draft, rawInput, errors, change, changeRawInput } = form
  const providerRegions = regions[managedOf(draft)]
  const isCloud = draft.provider === 'cloud'
  return (
    <Column title="Provider">
      <div className="col-span-2">
        <RadioButtons
          label="Load balancers"
          value={draft.provider}
          choices={providerChoices}
          onChange={(provider) =>
            change(provider === 'cloud' ? { provider } : { provider, hosted: false })
          }
        />
      </div>
      {isCloud && (
        <div className="col-span-2">
          <RadioButtons
            label="Region"
            value={draft.region}
            choices={providerRegions.map(({ name }) => ({ value: name, label: name }))}
            onChange={(region) =>
              change({
                region,
                zones: providerRegions.find(({ name }) => name === region)?.zones ?? [],
              })
            }
          />
        </div>
      )}
      <div className="col-span-2">
        <TextField
          label="Zones"
          hint="separated by commas"
          value={rawInput.zones}
          error={errors.zones}
          onChange={(zones) => changeRawInput({ zones })}
        />
      </div>
      {isCloud && (
        <>
          <NumberInput
            label="Your own workers"
            value={Math.min(draft.ownWorkers, draft.workers)}
            min={0}
            max={draft.workers}
            onChange={(ownWorkers) => change({ ownWorkers })}
          />
          <p className="pb-1 text-xs text-muted">Workers that the provider doesn't own.</p>
          <div className="col-span-2">
            <TextField
              label="More node groups"
              hint="name=CPU,memory,max"
              value={rawInput.groups}
              error={errors.groups}
              onChange={(groups) => changeRawInput({ groups })}
            />
          </div>
        </>
      )}
      {isCloud && draft.nodeGroups.length > 0 && (
        <div className="col-span-2">
          <RadioButtons
            label="Expander"
            value={draft.expander}
            choices={expanders}
            onChange={(expander) => change({ expander })}
          />
        </div>
      )}
    </Column>
  )
}

interface QuantityProps extends Props {
  readonly field: QuantityField
  readonly label: string
  readonly hint: string
}

function Quantity({ form: { draft, change }, field, label, hint }: QuantityProps) {
  return (
    <TextField
      label={label}
      hint={hint}
      value={draft[field]}
      error={validateSpecQuantity(field, draft[field])}
      onChange={(value) => change({ [field]: value })}
    />
  )
}
