import {
  ArrowDownToLine,
  ArrowLeftFromLine,
  ArrowLeftToLine,
  Ban,
  CircleCheck,
  LogOut,
  Power,
  PowerOff,
  RotateCw,
  Route,
  Snail,
  SplitSquareHorizontal,
  SquarePlus,
  Trash2,
  Unplug,
  Waypoints,
} from 'lucide-react'
import type { LabState, MachineState } from '#engine/lab/state'
import { machineView } from '../../kinds/machine/state'
import { needing } from '../../session/capabilities'
import type { Session } from '../../session/owners/session'
import { hidesMachineFaults, spoilersOf } from '../../session/teaching/spoilers'
import { type ObjectAction, submenu } from '../action'
import { openConnectionTest } from '../connection-test'
import { setDialog } from '../dialog-state'
import { killMenus } from './component-actions'
import { confirmAndDrain } from './confirm-drain'
import { drainsStore } from './drain'
import {
  isolate,
  isRented,
  powerOff,
  powerOn,
  reconnect,
  removeWorker,
  restartMachine,
  setCordon,
} from './machine-commands'
import { openSplitDialog } from './network-split'
import { instanceActions } from './provider-actions'
import { stopMenus } from './stop-component'
import { machineZoneActions } from './zone-power'

/** The actions for a machine and its Node: power, provider, network, cordon, drain and kill. */
export function machineActions(session: Session, id: string): readonly ObjectAction[] {
  const lab = session.lab.get()
  const machine = lab?.machines.find((m) => m.id === id)
  if (!lab || !machine) return []
  return [
    ...needing('faults', [
      ...powerActions(session, machine),
      ...instanceActions(session, machine),
      ...networkActions(session, machine, lab),
    ]),
    ...nodeActions(session, machine),
    ...needing('faults', [...killMenus(session, machine), ...stopMenus(session, machine)]),
  ]
}

function powerActions(session: Session, machine: MachineState): ObjectAction[] {
  const { id, power } = machine
  if (power === 'off') {
    return [
      {
        id: 'power-on',
        label: 'Power on',
        icon: Power,
        section: 'power',
        primary: true,
        run: () => void powerOn(session, id),
      },
      ...machineZoneActions(session, machine),
    ]
  }
  return [
    {
      id: 'power-off',
      label: 'Power off',
      icon: PowerOff,
      section: 'power',
      danger: true,
      primary: true,
      run: () => void powerOff(session, id, 'abrupt'),
    },
    {
      id: 'shut-down',
      label: 'Shut down',
      icon: ArrowDownToLine,
      section: 'power',
      disabled: power === 'shutting-down' ? 'Shutting down' : undefined,
      run: () => void powerOff(session, id, 'graceful'),
    },
    {
      id: 'restart-machine',
      label: 'Restart',
      icon: RotateCw,
      section: 'power',
      danger: true,
      run: () => void restartMachine(session, id),
    },
    ...machineZoneActions(session, machine),
  ]
}

function networkActions(session: Session, machine: MachineState, lab: LabState): ObjectAction[] {
  const { id, power, links } = machine
  if (power === 'off') return []
  const view = machineView(machine, session.cluster.nodes.get(id), lab.machines)
  const isFaulty =
    links.length > 0 || lab.machines.some((other) => other.links.some(({ to }) => to === id))
  const actions: ObjectAction[] = [
    {
      id: 'test-connection',
      opensPanel: true,
      label: 'Test a connection…',
      icon: Route,
      section: 'network',
      run: () => openConnectionTest(session, { from: id }),
    },
  ]
  // An action that only faulty machines have would reveal a hidden fault.
  const isHidden = hidesMachineFaults(spoilersOf(session.page))
  if (isFaulty || isHidden) {
    actions.push({
      id: 'reconnect',
      label: 'Reconnect to network',
      icon: Waypoints,
      section: 'network',
      primary: !isHidden,
      run: () => void reconnect(session, id),
    })
  }
  if (view.physical !== 'cut-off' || isHidden) {
    actions.push({
      id: 'isolate',
      label: 'Cut off from network',
      icon: Unplug,
      section: 'network',
      danger: true,
      primary: true,
      run: () => void isolate(session, id, { from: 'all', direction: 'both' }),
    })
  }
  actions.push(faultMenu(session, machine, lab))
  return actions
}

function faultMenu(session: Session, { id, role }: MachineState, lab: LabState): ObjectAction {
  const isMember = lab.etcd.some((member) => member.machine === id)
  const isPeer = isMember && lab.etcd.length > 1
  const others = role === 'etcd' ? 'other etcd members' : 'other masters'
  const cut = (
    entry: Pick<ObjectAction, 'id' | 'label' | 'icon'>,
    how: Parameters<typeof isolate>[2],
  ): ObjectAction => ({
    ...entry,
    section: 'network',
    danger: true,
    run: () => void isolate(session, id, how),
  })
  const peers: ObjectAction[] = isPeer
    ? [
        cut(
          { id: 'isolate-peers', label: `Cut off from ${others}`, icon: Unplug },
          { from: 'peers', direction: 'both' },
        ),
      ]
    : []
  return submenu(
    { id: 'network', label: 'Other network faults', icon: Snail, section: 'network' },
    [
      {
        id: 'slow',
        label: 'Slow network…',
        icon: Snail,
        section: 'network',
        run: () => setDialog(session.page, { kind: 'slow', machine: id }),
      },
      cut(
        { id: 'isolate-in', label: 'Block incoming traffic', icon: ArrowLeftToLine },
        { from: 'all', direction: 'in' },
      ),
      cut(
        { id: 'isolate-out', label: 'Block outgoing traffic', icon: ArrowLeftFromLine },
        { from: 'all', direction: 'out' },
      ),
      ...peers,
      {
        id: 'split',
        label: 'Split the network…',
        icon: SplitSquareHorizontal,
        section: 'network',
        run: () => openSplitDialog(session.page),
      },
    ],
  )
}

function nodeActions(session: Session, machine: MachineState): ObjectAction[] {
  const { id, role } = machine
  const node = session.cluster.nodes.get(id)
  const actions: ObjectAction[] = []
  if (node) {
    const cordoned = node.spec?.unschedulable === true
    const running = drainsStore(session)
      .getState()
      .drains.some((d) => d.node === id && d.phase === 'running')
    actions.push(
      cordoned
        ? {
            id: 'uncordon',
            label: 'Uncordon',
            icon: CircleCheck,
            section: 'node',
            primary: true,
            run: () => void setCordon(session, id, false),
          }
        : {
            id: 'cordon',
            label: 'Cordon',
            icon: Ban,
            section: 'node',
            common: true,
            run: () => void setCordon(session, id, true),
          },
      {
        id: 'drain',
        label: 'Drain',
        icon: LogOut,
        section: 'node',
        common: true,
        disabled: running ? 'Draining' : undefined,
        run: () => confirmAndDrain(session, id),
      },
    )
  }
  if (role === 'worker') {
    // A rented worker has no Remove action, because it is deleted at its provider.
    actions.push(...addRemoveWorkerActions(session, id).slice(0, isRented(session, id) ? 1 : 2))
  }
  return actions
}

function addRemoveWorkerActions(session: Session, id: string): ObjectAction[] {
  return [
    {
      id: 'add-worker',
      needs: 'setup',
      label: 'Add worker…',
      icon: SquarePlus,
      section: 'object',
      run: () => setDialog(session.page, { kind: 'add-worker' }),
    },
    {
      id: 'remove-worker',
      needs: 'setup',
      label: 'Remove…',
      icon: Trash2,
      section: 'object',
      danger: true,
      run: () =>
        setDialog(session.page, {
          kind: 'confirm',
          title: `Remove ${id}?`,
          text: `This permanently removes ${id} and its disk. As in a real cluster, the Node object remains until you delete it. You can't undo this.`,
          submitLabel: `Remove ${id}`,
          run: () => void removeWorker(session, id),
        }),
    },
  ]
}
