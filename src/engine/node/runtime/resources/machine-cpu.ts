import type { ProcessEnv } from '../../../sim/process'
import { Cgroup } from '../../../userland/shell/cpu/cgroup'
import { CpuScheduler, type ParentCgroup } from '../../../userland/shell/cpu/scheduler'
import { machineSize } from './machine-size'

const stateName = 'cpu-scheduler'
/** The millicores that Linux, systemd, the kubelet and the runtime use on an idle machine. */
const systemMillis = 24
/** systemd's `user.slice`, with its default weight. */
const userSlice: ParentCgroup = { weight: 100 }

/** Returns the machine's CPU scheduler, which lasts until the machine is powered off. */
export function cpuSchedulerOf({ host, clock }: ProcessEnv): CpuScheduler {
  const found = host.kernelState.get(stateName) as CpuScheduler | undefined
  if (found) return found
  const scheduler = new CpuScheduler(machineSize(host).cpus, clock.monotonic())
  scheduler.addIdleUse(clock.monotonic(), systemMillis)
  host.kernelState.set(stateName, scheduler)
  return scheduler
}

/** Creates a cgroup for programs that run outside containers. Its work ends with `env`'s process. */
export function createUserCgroup(env: ProcessEnv): Cgroup {
  const { clock, host, self } = env
  const settings = { parent: userSlice, weight: 100, idleMillis: 0 }
  const cgroup = new Cgroup({ scheduler: cpuSchedulerOf(env), clock }, settings, clock.monotonic())
  host.process(self.process)?.exited.onDone(() => cgroup.cancelAll())
  return cgroup
}
