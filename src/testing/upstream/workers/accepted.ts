// Every accepted difference between the real workers and the simulated ones, with its reason.
// Those that begin with "Simplified" are also in `docs/reference/limits.md`.
import { compare, type Recording } from './recording'
import type { WorkerScript } from './script'

/** Recorded texts, each with what it would be on v1.36 with a name server. */
const rewordings: readonly (readonly [RegExp, string])[] = [
  [/Created container: \S+/, 'Container created'],
  [/Started container \S+/, 'Container started'],
  [/already present on machine$/, '$& and can be accessed by the pod'],
  [/ on IP:53: read udp .*/, ': no such host'],
]

/** Each pattern matches a scenario's name and a line of `compare`. */
const accepted: readonly (readonly [RegExp, reason: string])[] = [
  [
    /^bad-command pod\/a: only real .*CrashLoopBackOff (1 |back-off 10s)/,
    'Version: v1.34 syncs every 10 to 15 s in a back-off, and v1.36 at its end (`completeWork`).',
  ],
  [
    /^resize .* event: Normal Resize(Started|Completed)/,
    'Version: v1.36 adds the event ResizeStarted, and the generation (`events/resize.go`).',
  ],
  [
    /^quick-reboot ask#3: .*(\{|"reason":"Completed".*)\} 1 255$/,
    "Version: v1.36 copies a removed init container's end into `lastState` (`convertContainerStatus`).",
  ],
  [
    /only (real .* FailedNodeAllocatableEnforcement|simulated .* NodeAllocatableEnforced):/,
    "The recorded workers' kernel has no cpuset.",
  ],
  [
    /^power-loss pod\/web#1: only (real .*ContainerStatusUnknown|simulated .* Unknown) /,
    "Race: after the boot, the kubelet had no record of this pod's container, but had one of db-0's.",
  ],
  [
    /^(power-loss|long-cut) pod\/db-0#2: .* Scheduled:/,
    "Race: the old pod is gone before or after its Node's taints, so the new one gets either worker.",
  ],
  [
    /^stopped-services node: only real .* InvalidDiskCapacity:/,
    'Race: one of the two recorded restarts of a kubelet had this warning without a boot.',
  ],
  [
    /^(what-if-\S+|stuck-rollout) .* Readiness probe failed: .* connection refused$/,
    'Race: a probe can reach a server just before it listens, or just after it has stopped.',
  ],
  [
    /^what-if-\S+ ask#2: .*output: ok(\nwget: .*(Connection refused|No route to host))+$/,
    "Race: a request to a stopped pod is refused until the pod's address is gone, which is sooner here.",
  ],
  [
    /^hooks pod\/post-start: only real .*CrashLoopBackOff/,
    "Simplified: a container's start and end during one sync cause one more sync here, and not two.",
  ],
  [
    /^changed-image pod\/a: only real .*CrashLoopBackOff/,
    "Simplified: a failed pull's reason doesn't alternate with CrashLoopBackOff.",
  ],
  [
    /^crash-loop ask#2: .*output: (boom|unable to retrieve container logs)/,
    'Simplified: the log of the run before an exited one is kept.',
  ],
  [
    /^(final-states pod\/full|\w+-pressure pod\/(greedy|web#1)): only (real .*ContainerStatusUnknown|simulated .* (Error|Completed)) /,
    "Simplified: an evicted pod's status is read before its container is removed, which really is a race.",
  ],
  [
    /^disk-pressure pod\/web#(2:|([3-9]|\d\d): only real)/,
    'Simplified: pressure is reported at once, so no replacement is scheduled to the node and rejected.',
  ],
  [
    /^quick-reboot .*only real event: Warning FailedMount: .* not registered$/,
    "Simplified: after a boot, no volume is mounted before its pod's first sync.",
  ],
  [
    /^(power-loss ask#[1-3]|stopped-kube-proxy ask#2): .*(no route to host|timed out|i\/o timeout)$/i,
    'Simplified: there is no ARP cache, whose age decides between these two errors.',
  ],
]

/** Returns the differences between two recordings of a scenario that aren't accepted. */
export function unacceptedDifferences(
  name: string,
  script: WorkerScript,
  { real, simulated }: { readonly real: Recording; readonly simulated: Recording },
): string[] {
  const reworded = JSON.parse(JSON.stringify(real), (_, value) =>
    typeof value === 'string'
      ? rewordings.reduce((text, [from, to]) => text.replace(from, to), value)
      : value,
  )
  return compare(script, reworded, simulated).filter(
    (line) => !accepted.some(([pattern]) => pattern.test(`${name} ${line}`)),
  )
}
