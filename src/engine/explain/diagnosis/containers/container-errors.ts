// Reads the errors that a kubelet reports for a container that can't start.

import type { Container, ContainerStatus } from '../../../api/generated/core-v1'
import { registryTrouble } from '../../../lab/commands/registries'
import type { Cause } from '../../../lab/diagnosis/causes'
import type { PullProblem } from '../../../lab/diagnosis/container-causes'

const pullErrors = ['ErrImagePull', 'ImagePullBackOff', 'InvalidImageName', 'ErrImageNeverPull']

/** Undefined unless the container waits for an image that couldn't be pulled. */
export function pullCause({
  state,
  image,
}: Pick<ContainerStatus, 'state' | 'image'>):
  | Extract<Cause, { type: 'image' | 'registry' }>
  | undefined {
  const { reason = '', message = '' } = state?.waiting ?? {}
  if (!pullErrors.includes(reason)) return undefined
  const outage = registryTrouble(message)
  if (outage) return { type: 'registry', image, outage }
  return { type: 'image', image, problem: pullProblem(reason, message) }
}

function pullProblem(reason: string, message: string): PullProblem {
  if (reason === 'InvalidImageName') return 'invalid'
  if (reason === 'ErrImageNeverPull') return 'never'
  if (/denied|unauthorized/i.test(message)) return 'denied'
  if (/no such host/.test(message)) return 'noHost'
  const isAbsent = /not found|NotFound|manifest unknown/.test(message)
  return isAbsent && !/timeout|refused/.test(message) ? 'absent' : 'other'
}

/** Returns the missing executable that a start error names. Undefined for any other error. */
export function missingProgram(message = ''): string | undefined {
  const [, name] =
    /exec: "(.+?)": (?:executable file not found|stat .*no such file)/s.exec(message) ?? []
  return name
}

/** Whether a container has a mount that may hide programs. Those in /etc and /var, like its token's, don't count. */
export const mayHidePrograms = ({ volumeMounts = [] }: Container): boolean =>
  volumeMounts.some(({ mountPath }) => !/^\/(etc|var)\//.test(mountPath))
