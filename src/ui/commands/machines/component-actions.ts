import { Hammer } from 'lucide-react'
import type { MachineState, ProcessState } from '#engine/lab/state'
import { compareText } from '#engine/std/go-text'
import {
  type ComponentId,
  componentIds,
  componentProcess,
  parseComponentKey,
} from '../../kinds/machine/component-catalog'
import type { Session } from '../../session/owners/session'
import { type ObjectAction, submenu } from '../action'
import { etcdActions } from './etcd-actions'
import { killProcess, shortProcessName } from './machine-commands'
import { stopActions } from './stop-component'

/** The actions for a component on a machine. */
export function componentActions(session: Session, key: string): readonly ObjectAction[] {
  const ref = parseComponentKey(key)
  const machine = session.lab.get()?.machines.find(({ id }) => id === ref?.machine)
  if (!ref || !machine) return []
  const process = componentProcess(machine, ref.component)
  return [
    ...(ref.component === 'etcd' ? etcdActions(session, machine) : []),
    ...stopActions(session, machine, ref.component),
    {
      id: 'kill',
      label: 'Kill',
      icon: Hammer,
      section: 'power',
      danger: true,
      primary: true,
      disabled: process?.state === 'running' ? undefined : 'Not running',
      run: () => void killProcess(session, machine.id, process?.name ?? ref.component),
    },
  ]
}

/**
 * The processes that no menu offers to kill, because the machine depends on them or nothing would
 * restart them.
 */
const UNKILLABLE = [
  'systemd',
  'network',
  'kubeadm',
  'register-metrics-api',
  'start-add-ons',
  'session',
  'you',
  'outside',
]

/** The components that a master runs too, but that "Kill component" lists only for a worker. */
const WORKER_COMPONENTS: readonly ComponentId[] = ['runtime', 'kube-proxy']

/** The submenus that kill a machine's processes: one for its components, and one for the rest. */
export function killMenus(session: Session, machine: MachineState): readonly ObjectAction[] {
  const components = componentIds
    .filter((id) => machine.role !== 'master' || !WORKER_COMPONENTS.includes(id))
    .flatMap((id) => componentProcess(machine, id) ?? [])
  const others = machine.processes
    .filter((process) => process.state === 'running' && !components.includes(process))
    .filter(({ name }) => !UNKILLABLE.includes(shortProcessName(name)))
    .sort((a, b) => compareText(shortProcessName(a.name), shortProcessName(b.name)))
  const entry = { icon: Hammer, section: 'power' } as const
  const kill = ({ name, state }: ProcessState): ObjectAction => ({
    ...entry,
    id: `kill ${name}`,
    label: `Kill ${shortProcessName(name)}`,
    danger: true,
    disabled: state === 'running' ? undefined : 'Not running',
    run: () => void killProcess(session, machine.id, name),
  })
  const othersLabel = components.length > 0 ? 'Kill other process' : 'Kill process'
  const menus = [
    submenu({ ...entry, id: 'kill', label: 'Kill component', common: true }, components.map(kill)),
    submenu({ ...entry, id: 'kill-process', label: othersLabel }, others.map(kill)),
  ]
  return machine.power === 'off' ? [] : menus.filter(({ children = [] }) => children.length > 0)
}
