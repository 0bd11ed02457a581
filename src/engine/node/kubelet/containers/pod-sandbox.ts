// Creates and stops a pod's sandboxes: `kuberuntime_sandbox.go`.
import type { Pod } from '../../../api/generated/core-v1'
import { mergeCauses } from '../../../sim/causes'
import type { Task } from '../../../sim/task'
import { settingKey } from '../../../userland/linux/kernel'
import type { Cri } from '../../runtime/cri'
import type { PodContext } from '../pod-context'
import { recordPodAction } from '../pod-steps'
import { initContainersOf } from '../pod-view'
import { lookUpRuntimeHandler } from './runtime-handler'
import { sandboxConfig } from './sandbox-config'

/** Returns whether the sandbox was created. A failure is recorded as an event. */
export function* runSandbox(
  context: PodContext,
  cri: Cri,
  { pod, attempt }: { readonly pod: Pod; readonly attempt: number },
): Task<boolean> {
  const { client, recorder, runtime, env } = context
  const handler = yield* lookUpRuntimeHandler(client, pod)
  const missing = `RuntimeClass "${pod.spec?.runtimeClassName}" not found`
  const config = handler === undefined ? missing : sandboxConfig(pod, attempt, context, handler)
  const created =
    typeof config === 'string'
      ? { ok: false as const, error: config }
      : yield* runtime.guard(cri.runPodSandbox(config))
  removeOldSandboxes(cri, pod.metadata.uid ?? '')
  if (!created || created.ok) return created !== undefined
  const text = `Failed to create pod sandbox: ${created.error}`
  recorder.event(pod, 'Warning', 'FailedCreatePodSandBox', text)
  const { causes, self } = env
  if (created.error.includes('/opt/cni/'))
    causes.current = mergeCauses(causes.find(settingKey(self.machine, 'cni')), causes.current)
  recordPodAction(env, pod, {
    verb: 'startFailed',
    text: "couldn't create the sandbox for {pod}",
    error: created.error.replace(/^rpc error.*(desc =|\(add\):) /, ''),
    reason: 'FailedCreatePodSandBox',
  })
  return false
}

export function* stopSandboxes({ runtime }: PodContext, cri: Cri, uid: string): Task<void> {
  for (const sandbox of cri.pod(uid).sandboxes) {
    if (sandbox.ready) yield* runtime.guard(cri.stopPodSandbox(sandbox.id))
  }
}

/** Removes the init containers of earlier sandboxes, with their logs. */
export function purgeInitContainers(cri: Cri, pod: Pod): void {
  for (const { id, config } of cri.pod(pod.metadata.uid ?? '').containers) {
    if (initContainersOf(pod).some(({ name }) => name === config.name)) cri.removeContainer(id)
  }
}

function removeOldSandboxes(cri: Cri, uid: string): void {
  const { sandboxes, containers } = cri.pod(uid)
  for (const sandbox of sandboxes.slice(0, -1)) {
    if (containers.some((status) => status.sandboxId === sandbox.id)) continue
    cri.removePodSandbox(sandbox.id)
  }
}
