import { useState } from 'react'
import type { RuntimeName } from '#engine/lab/spec/spec'
import { NumberInput, RadioButtons, TextField } from '../../base/controls/fields'
import { formatCount } from '../../base/words'
import { workerRuntimes } from '../../kinds/machine/runtimes'
import { validateSpecQuantity } from '../../session/engine/spec-validation'
import { useSession } from '../../session/owners/contexts'
import { ActAsDialog, ForbiddenDialog } from '../access/access-dialogs'
import { type ActionDialog, actionDialogStore } from '../dialog-state'
import { addWorker, slowDown } from '../machines/machine-commands'
import { autoscalerOf } from '../workloads/autoscale'
import { scaleTo } from '../workloads/scale'
import { replicasOf, shownName, type Workload } from '../workloads/workload'
import { AutoscaleDialog } from './autoscale-dialog'
import { BuildImageDialog } from './build-image-dialog'
import { AddCallDialog, LinesToCopyDialog } from './call-dialogs'
import { DeletionDialog } from './deletion-dialog'
import { DescribeImageDialog } from './describe-image-dialog'
import { ExpandDialog } from './expand-dialog'
import { PromptDialog } from './prompt-dialog'
import { RevisionsDialog } from './revisions-dialog'
import { SetImageDialog } from './set-image-dialog'
import { SplitDialog } from './split-dialog'

/** Renders the open action dialog, if any. `onReset` restarts the cluster from scratch. */
export function ActionDialogs({ onReset }: { onReset(): void }) {
  const dialog = actionDialogStore.use((state) => state.dialog)
  if (!dialog) return null
  switch (dialog.kind) {
    case 'scale':
      return <ScaleDialog workload={dialog.workload} />
    case 'autoscale':
      return <AutoscaleDialog workload={dialog.workload} />
    case 'slow':
      return <SlowDialog machine={dialog.machine} />
    case 'revisions':
      return <RevisionsDialog workload={dialog.workload} />
    case 'set-image':
      return <SetImageDialog workload={dialog.workload} />
    case 'build-image':
      return <BuildImageDialog {...dialog} />
    case 'describe-image':
      return <DescribeImageDialog form={dialog.form} />
    case 'expand':
      return <ExpandDialog claim={dialog.claim} />
    case 'add-call':
      return <AddCallDialog {...dialog} />
    case 'lines-to-copy':
      return <LinesToCopyDialog {...dialog} />
    case 'add-worker':
      return <AddWorkerDialog />
    case 'split':
      return <SplitDialog />
    case 'act-as':
      return <ActAsDialog />
    case 'forbidden':
      return <ForbiddenDialog message={dialog.message} />
    case 'reset':
      return <ResetDialog onReset={onReset} />
    case 'deletion':
      return <DeletionDialog {...dialog} />
    case 'confirm':
      return <ConfirmDialog {...dialog} />
  }
}

function ConfirmDialog({
  title,
  text,
  submitLabel,
  run,
}: Extract<ActionDialog, { kind: 'confirm' }>) {
  return (
    <PromptDialog title={title} submitLabel={submitLabel} danger onSubmit={run}>
      <p className="text-sm text-muted">{text}</p>
    </PromptDialog>
  )
}

function ResetDialog({ onReset }: { onReset(): void }) {
  const { nodes } = useSession().spec
  const successor = nodes
    ? 'the same nodes, but without the copied objects,'
    : 'the settings that this one began with'
  return (
    <PromptDialog title="Reset cluster?" submitLabel="Reset cluster" danger onSubmit={onReset}>
      <p className="text-sm text-muted">
        A new cluster with {successor} takes its place. Your manifests are kept. To return to this
        cluster later, choose Menu, Runs.
      </p>
    </PromptDialog>
  )
}

const REPLICAS_MAX = 10_000

function ScaleDialog({ workload }: { readonly workload: Workload }) {
  const session = useSession()
  const before = replicasOf(session, workload) ?? 1
  const [replicas, setReplicas] = useState(before)
  return (
    <PromptDialog
      title={`Scale ${workload.kind} ${shownName(session, workload)}`}
      submitLabel={`Scale ${workload.name}`}
      onSubmit={() => void scaleTo(session, workload, replicas)}
    >
      <NumberInput
        label="Replicas"
        value={replicas}
        min={0}
        max={REPLICAS_MAX}
        autoFocus
        onChange={setReplicas}
      />
      <p className="mt-2 text-[13px] text-muted">
        Currently {formatCount(before, 'replica')}
        {autoscalerOf(session, workload) && '. Its autoscaler will overwrite any number but 0.'}
      </p>
    </PromptDialog>
  )
}

const LATENCIES = [
  { value: 100_000, label: '100 ms' },
  { value: 500_000, label: '500 ms' },
  { value: 2_000_000, label: '2 s' },
]
const LOSSES = [
  { value: 0, label: 'none' },
  { value: 50, label: '5%' },
  { value: 200, label: '20%' },
]

function SlowDialog({ machine }: { readonly machine: string }) {
  const session = useSession()
  const isMaster = session.lab.get()?.machines.find(({ id }) => id === machine)?.role === 'master'
  const [latencyMicros, setLatency] = useState(100_000)
  const [lossPermille, setLoss] = useState(0)
  return (
    <PromptDialog
      title={`Slow network for ${machine}`}
      submitLabel="Slow down"
      onSubmit={() => void slowDown(session, machine, { latencyMicros, lossPermille })}
    >
      <div className="space-y-4">
        <RadioButtons<number>
          label="Added latency"
          autoFocus
          value={latencyMicros}
          choices={LATENCIES}
          onChange={setLatency}
        />
        <RadioButtons<number>
          label="Packet loss"
          value={lossPermille}
          choices={LOSSES}
          onChange={setLoss}
        />
      </div>
      <p className="mt-3 text-[13px] text-muted">{slowEffect(latencyMicros, isMaster)}</p>
    </PromptDialog>
  )
}

/**
 * Explains the effect of added latency. It assumes kubeadm's etcd defaults: a heartbeat interval of
 * 100 ms and an election timeout of 1 s.
 */
function slowEffect(latencyMicros: number, isMaster: boolean): string {
  if (!isMaster)
    return 'Each request to a pod on this machine is delayed twice: on the way in and on the way out.'
  if (latencyMicros >= 1_000_000)
    return 'If this master leads etcd, the others time out and elect a new leader.'
  return 'Writes through this master take longer. Heartbeats still arrive regularly, so etcd keeps its leader.'
}

type Owner = 'provider' | 'you'

const OWNERS = [
  { value: 'provider', label: 'rented' },
  { value: 'you', label: 'your own' },
] as const

function AddWorkerDialog() {
  const session = useSession()
  const { spec } = session
  const [cpu, setCpu] = useState(spec.workerCpu)
  const [memory, setMemory] = useState(spec.workerMemory)
  const [zone, setZone] = useState('')
  const [runtime, setRuntime] = useState<RuntimeName>(spec.runtimes[0] ?? 'containerd')
  const [owner, setOwner] = useState<Owner>('provider')
  const isCloud = spec.provider === 'cloud'
  const own = isCloud && owner === 'you'
  const isRented = isCloud && !own
  const errors = {
    cpu: validateSpecQuantity('workerCpu', cpu),
    memory: validateSpecQuantity('workerMemory', memory),
  }
  const zones = [
    { value: '', label: 'automatic' },
    ...spec.zones.map((z) => ({ value: z, label: z })),
  ]
  return (
    <PromptDialog
      title="Add worker"
      submitLabel="Add worker"
      disabled={errors.cpu !== undefined || errors.memory !== undefined}
      onSubmit={() =>
        void addWorker(session, {
          cpu,
          memory,
          runtime,
          ...(zone ? { zone } : {}),
          ...(own ? { own } : {}),
        })
      }
    >
      {isCloud && (
        <div className="mb-4">
          <RadioButtons<Owner> label="Machine" value={owner} choices={OWNERS} onChange={setOwner} />
        </div>
      )}
      <div className="grid grid-cols-2 items-end gap-4">
        <TextField
          label="CPU"
          hint="such as 4 or 500m"
          value={cpu}
          error={errors.cpu}
          onChange={setCpu}
        />
        <TextField
          label="Memory"
          hint="such as 8Gi or 512Mi"
          value={memory}
          error={errors.memory}
          onChange={setMemory}
        />
      </div>
      <div className="mt-4" hidden={spec.zones.length === 0}>
        <RadioButtons<string> label="Zone" value={zone} choices={zones} onChange={setZone} />
      </div>
      <div className="mt-4">
        <RadioButtons<(typeof workerRuntimes)[number]['value']>
          label="Container runtime"
          value={runtime}
          choices={workerRuntimes}
          onChange={setRuntime}
        />
      </div>
      <p className="mt-3 text-[13px] text-muted">
        The worker joins the cluster automatically in{' '}
        {isRented ? 'about half a minute' : 'a few seconds'}.
        {own && " The provider doesn't bill or manage it."}
      </p>
    </PromptDialog>
  )
}
