// `kubectl debug`. Mirrors `DebugOptions.Run` in k8s.io/kubectl.

import type { Container, Node, Pod } from '../../../../api/generated/core-v1'
import { isImageReference } from '../../../../api/images/image-reference'
import { groupVersionOf } from '../../../../client/discovery'
import type { Task } from '../../../../sim/task'
import { textOf } from '../../../../std/bytes'
import { goQuote } from '../../../../std/go-text'
import { parseYaml } from '../../../../std/yaml-text'
import { CliFailure } from '../../../cobra/failure'
import type { Call, Command } from '../../call'
import { interfaceOf } from '../../interface/interface'
import { parseResourceArgs } from '../../select'
import { objectLocation } from '../../writing/writing'
import { attachDebugger } from './attach-debugger'
import { type DebugResult, debugByCopy, debugByEphemeralContainer, debugNode } from './debug-pods'
import { requireProfile } from './profiles'

export const debug: Command = {
  ...interfaceOf('debug'),
  *run(call) {
    const { flags, args } = call
    requireProfile(flags.text('profile'))
    const custom = readCustomProfile(call)
    const targets = flags.dash === undefined ? args : args.slice(0, flags.dash)
    yield* validateFlags(call, targets.length, custom)
    const resourceArgs = targets.every((target) => target.includes('/'))
      ? targets
      : ['pods', ...targets]
    for (const { resource, names = [] } of yield* parseResourceArgs(call, resourceArgs)) {
      for (const name of names) {
        const location = objectLocation(resource.namespaced ? call.namespace : '', name)
        const object = yield* call.client.get(resource, location)
        let result: DebugResult
        if (resource.kind === 'Node') result = yield* debugNode(call, object as Node, custom)
        else if (resource.kind !== 'Pod') {
          const kind = `${groupVersionOf(resource)}, Kind=${resource.kind}`
          throw new CliFailure(`${goQuote(kind)} not supported by debug`)
        } else if (flags.text('copy-to')) result = yield* debugByCopy(call, object as Pod, custom)
        else result = yield* debugByEphemeralContainer(call, object as Pod, custom)
        const { pod, container } = result
        if (shouldAttach(call) && container) yield* attachDebugger(call, pod, container)
      }
    }
  },
}

const shouldAttach = ({ flags }: Call) => flags.is(flags.has('attach') ? 'attach' : 'stdin')

const pullPolicies = ['', 'Always', 'IfNotPresent', 'Never']

/**
 * Validates the `debug` flags and prints related notices, in the same order as upstream kubectl.
 */
function* validateFlags(
  call: Call,
  targetCount: number,
  custom: Partial<Container> = {},
): Task<void> {
  const { flags, args } = call
  const has = (name: string) => flags.text(name) !== ''
  const commandArgCount = args.length - targetCount
  const isCopy = has('copy-to')
  const rules: readonly (readonly [boolean, string])[] = [
    [
      flags.has('attach') && flags.is('attach') && !has('image') && !has('container'),
      'you must specify --container or create a new container using --image in order to attach.',
    ],
    [
      isCopy && !has('image') && !flags.has('set-image') && commandArgCount === 0,
      'you must specify --image, --set-image or command arguments.',
    ],
    [
      isCopy && commandArgCount > 0 && !has('container') && !has('image'),
      'you must specify an existing container or a new image when specifying args.',
    ],
    [!isCopy && flags.is('replace'), '--replace may only be used with --copy-to.'],
    [!isCopy && flags.is('same-node'), '--same-node may only be used with --copy-to.'],
    [!isCopy && flags.has('set-image'), '--set-image may only be used with --copy-to.'],
    [!isCopy && !has('image'), 'you must specify --image when not using --copy-to.'],
    [
      has('image') && !isImageReference(flags.text('image')),
      `invalid image name ${goQuote(flags.text('image'))}: invalid reference format`,
    ],
    [
      targetCount === 0 && flags.list('filename').length === 0,
      'NAME or filename is required for debug',
    ],
    [
      !pullPolicies.includes(flags.text('image-pull-policy')),
      `invalid image pull policy: ${flags.text('image-pull-policy')}`,
    ],
    [
      isCopy && has('target'),
      '--target is incompatible with --copy-to. Use --share-processes instead.',
    ],
  ]
  const found = rules.find(([isViolated]) => isViolated)
  if (found) throw new CliFailure(found[1])
  if (has('target') && !flags.is('quiet')) {
    yield* call.print(
      `Targeting container "${flags.text('target')}". If you don't see processes from this container it may be because the container runtime doesn't support this feature.\n`,
    )
  }
  if (flags.is('tty') && !flags.is('stdin')) {
    throw new CliFailure('-i/--stdin is required for containers with -t/--tty=true')
  }
  const forbiddenFields = ['name', 'command', 'image', 'lifecycle', 'volumeDevices']
  if (forbiddenFields.some((field) => Object.hasOwn(custom, field))) {
    throw new CliFailure(
      'name, command, image, lifecycle and volume devices are not modifiable via custom profile',
    )
  }
  if (flags.text('profile') === 'legacy') {
    yield* call.printError(
      '--profile=legacy is deprecated and planned to be removed in v1.39. It is recommended to specify other profile, for example "--profile=general".',
    )
  }
}

/** Reads the partial container spec from the `--custom` file. Undefined if the flag is not set. */
function readCustomProfile({ env, flags }: Call): Partial<Container> | undefined {
  const path = flags.text('custom')
  if (!path) return undefined
  const read = env.files.read(path)
  if (!read.ok) {
    const reason = `open ${path}: no such file or directory`
    throw new CliFailure(`must pass a container spec json file for custom profile: ${reason}`)
  }
  const parsed = parseYaml(textOf(read.value))
  if (parsed.ok) return (parsed.value ?? {}) as Partial<Container>
  throw new CliFailure(`${path} does not contain a valid container spec: ${parsed.error}`)
}
