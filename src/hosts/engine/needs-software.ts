// Decides what must wait for `cluster/software.ts`. Anything that isn't listed here as an exception
// does, so a new command or program is safe.
import { requestInfo } from '../../api/machinery/request-info'
import type { Write } from '../../client/causes'
import type { ApiRequest } from '../../client/request'
import { connectSubresources } from '../../cluster/read-only'
import type { LabCommand } from '../../lab/commands'
import { shellPath } from '../../lab/lab'
import { type ClusterSpec, isExam } from '../../lab/spec'
import type { Step } from '../../sim/causes'

const clockCommands: readonly LabCommand['type'][] = [
  'speed',
  'advance',
  'advanceTo',
  'settle',
  'step',
]

export const needsSoftware = {
  /** A provider has add-ons of its own, and an exam's terminal is a login on a machine. */
  boot: (spec: ClusterSpec): boolean => spec.provider !== 'none' || isExam(spec),

  command: (command: LabCommand): boolean => !clockCommands.includes(command.type),

  /** The exception is the command of the editor's Apply button: one file, and no other flag. */
  connection: ({ path, command = [] }: ApiRequest): boolean =>
    path !== shellPath ||
    command.length !== 4 ||
    !/^kubectl apply -f [^/]+$/.test(command.join(' ')),

  /** Any other request can reach a container only through a Pod, which `step` covers. */
  request: ({ method, path, query = {} }: ApiRequest): boolean =>
    connectSubresources.has(requestInfo(method, path, query).subresource),

  /** Whether a step after the boot may give a kubelet a new container to run. */
  step({ object, detail }: Step): boolean {
    const subresource = (detail as Partial<Write> | undefined)?.subresource
    return object?.kind === 'Pod' && (subresource === '' || subresource === 'ephemeralcontainers')
  },
}
