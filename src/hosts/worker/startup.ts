import { checksModule } from '#engine/cluster/lesson-checks/checks-module'
import type { RestoreReport } from '#engine/lab/runs/outcome'
import { hasBooted, type RunHistory, stepBegunBy, type UntimedInput } from '#engine/lab/runs/run'
import type { LazyModule } from '#engine/sim/lazy-module'
import type { Micros } from '#engine/sim/time'
import { kubectlModule, shellModules } from '#engine/terminal-tools/workstation/shell-modules'
import type { Driver } from './driver'
import type { Speed } from './pacer'
import { playerOf, replayExactly } from './player'
import { restoreModule } from './restore/restore-module'
import { storedDownloader } from './restore/stored-downloads'
import { bootPollInterval, bootTimeout } from './timeouts'

/**
 * Replays a stored run as fast as possible. Returns undefined if the replay was exact, or a report
 * if another engine version recorded the run, so that its end state had to be restored.
 */
export async function replay(driver: Driver, past: RunHistory): Promise<RestoreReport | undefined> {
  if (past.time === 0 && past.inputs.length === 0 && !past.restore)
    return void driver.prefetchExtras()
  driver.activity = 'replaying'
  const modules = new Set([
    ...past.inputs.flatMap(modulesFor),
    ...(past.restore ? [restoreModule, ...shellModules] : []),
  ])
  const loaded = driver.load(...modules)
  if (!past.restore) await bootWhileExtrasLoad(driver, past.inputs[0]?.at ?? past.time)
  await Promise.all([driver.loadExtras(), loaded])
  const player = playerOf(driver)
  try {
    if (past.restore) {
      driver.downloads.use(storedDownloader(past.inputs))
      return await restoreModule.require().restore(player, past, past.restore)
    }
    await replayExactly(player, past)
  } catch (error) {
    driver.fail(`the run could not be restored: ${error}`)
  }
  return undefined
}

/** The modules that the host must have imported before it enters this input. */
function modulesFor(input: UntimedInput): readonly LazyModule<unknown>[] {
  if (stepBegunBy(input)) return [checksModule]
  if ('open' in input) return [kubectlModule]
  return 'command' in input && input.command?.type === 'typeLine' ? shellModules : []
}

/** Runs the part of a boot that needs no extras, and stops before a replay's first input. */
async function bootWhileExtrasLoad(driver: Driver, firstInputTime: Micros): Promise<void> {
  const { cluster } = driver
  const reached = () => cluster.ready() || cluster.needsExtras()
  driver.prefetchExtras()
  const duration = firstInputTime - 1 - cluster.sim.now
  if (duration > 0) await driver.runFor(duration, { reached, every: bootPollInterval })
}

/**
 * Boots the cluster, unless a replay has done that, and lets it run at `speed`. Resolves to false if
 * the nodes were not Ready in time.
 */
export async function start(driver: Driver, speed: Speed): Promise<boolean> {
  const isReady = hasBooted(driver.journal) || (await boot(driver, speed))
  driver.activity = 'steady'
  driver.recordSpeed(speed)
  driver.publishNow()
  driver.wake()
  return isReady
}

/**
 * Boots the cluster. Its state is published as soon as the nodes are Ready, and the boot then waits
 * for the add-ons.
 */
async function boot(driver: Driver, speed: Speed): Promise<boolean> {
  const { cluster } = driver
  const runUntil = async (reached: () => boolean, timeout = bootTimeout) =>
    reached() || driver.runFor(timeout, { reached, every: bootPollInterval })
  const deadline = cluster.sim.now + bootTimeout
  driver.activity = 'booting'
  await runUntil(() => cluster.ready() || cluster.needsExtras())
  // kubeadm doesn't wait long for slow nodes, so add-ons can start before the cluster is ready.
  if (!cluster.ready()) await driver.loadExtras()
  const isReady = await runUntil(() => cluster.ready(), deadline - cluster.sim.now)
  driver.activity = 'steady'
  driver.speed = speed
  driver.states.publish({ force: true })
  await driver.loadExtras()
  await runUntil(() => cluster.hasAddOns())
  return isReady
}
