import type { Transport } from '#engine/client/transport'
import type { LabCommand } from '#engine/lab/commands/commands'
import type { LabChannel } from '#engine/lab/lab'
import type { RecordedRun } from '#engine/lab/runs/run'
import type { Random } from '#engine/sim/random'
import { randomFault, randomWrite } from '../fixtures/random-inputs'

/**
 * The API transport and lab channel through which a test sends inputs to a cluster, in this process
 * or in a browser's worker.
 */
export interface InputTarget {
  readonly transport: Pick<Transport, 'send'>
  readonly lab: Pick<LabChannel, 'command' | 'run'>
}

/**
 * Advances time in a random way. Sometimes the cluster runs freely, so that the host's timing
 * determines when the next input arrives.
 */
async function advanceRandomly(lab: InputTarget['lab'], random: Random): Promise<void> {
  const commands: LabCommand[] = [
    { type: 'advance', by: `${1 + random.below(20_000)}ms` },
    { type: 'step', to: random.chance(500) ? 'event' : 'apiWrite' },
    { type: 'speed', speed: random.chance(500) ? 'max' : 60 },
  ]
  await lab.command([commands[random.below(commands.length)] as LabCommand])
  await new Promise((resolve) => setTimeout(resolve, random.below(20)))
  if (random.chance(500)) await lab.command([{ type: 'speed', speed: 0 }])
}

/**
 * Sends `inputCount` random writes and faults, and returns the recorded run. The run also depends
 * on the host's timing.
 */
export async function sendRandomInputs(
  { transport, lab }: InputTarget,
  random: Random,
  { inputCount, masters }: { readonly inputCount: number; readonly masters: number },
): Promise<RecordedRun> {
  for (let n = 0; n < inputCount; n++) {
    if (random.chance(600)) transport.send(randomWrite(random))
    else await lab.command([randomFault(random, masters)])
    await advanceRandomly(lab, random)
  }
  await lab.command([{ type: 'speed', speed: 0 }])
  return lab.run()
}
