import { PackageCheck, PackageX } from 'lucide-react'
import type { Pod } from '#engine/api/generated/core-v1'
import { splitRegistry } from '#engine/api/images/image-reference'
import {
  describeRegistry,
  type RegistrySetting,
  stateOfRegistry,
} from '#engine/lab/commands/registries'
import type { Session } from '../session/owners/session'
import type { Subject } from '../session/subject'
import type { ObjectAction } from './action'
import { runLabAction, undoWith } from './machines/machine-commands'

const VERBS = { down: 'Fail', 'rate-limited': 'Rate-limit', up: 'Restore' } as const

export function setRegistry(session: Session, setting: RegistrySetting, subject?: Subject): void {
  const commandOf = (one: RegistrySetting) => ({ type: 'setRegistry' as const, ...one })
  const before = [{ state: 'up' } as const, ...(session.lab.get()?.registries ?? [])]
  const text = 'The registries are as they were before.'
  const inverse = { commands: before.map(commandOf), text, subject }
  void runLabAction(session, {
    commands: [commandOf(setting)],
    text: `${describeRegistry(setting).join(' ')}.`,
    subject,
    undo: undoWith(session, `change ${setting.registry ?? 'the registries'} back`, inverse),
  })
}

/** The faults or the repair of each registry that a pod's images come from. */
export function registryActions(session: Session, pod: Pod, subject: Subject): ObjectAction[] {
  const { containers = [], initContainers = [] } = pod.spec ?? {}
  const hosts = [...initContainers, ...containers].map(({ image = '' }) => splitRegistry(image)[0])
  return [...new Set(hosts)].flatMap((registry) => {
    const isUp = stateOfRegistry(session.lab.get()?.registries ?? [], registry) === 'up'
    const states = isUp ? (['down', 'rate-limited'] as const) : (['up'] as const)
    return states.map((state) => ({
      id: `registry-${state} ${registry}`,
      needs: 'faults',
      label: `${VERBS[state]} registry ${registry}`,
      icon: isUp ? PackageX : PackageCheck,
      section: 'network',
      danger: isUp,
      primary: !isUp,
      run: () => setRegistry(session, { registry, state }, subject),
    }))
  })
}
