import type { Cluster } from '#engine/cluster/cluster'
import type { Pending } from '#engine/lab/runs/outcome'
import { isSpeed, type RunInput, type UntimedInput } from '#engine/lab/runs/run'
import type { Future } from '#engine/sim/task'
import type { Connections } from './connections'
import { drawnValuesIn } from './restore/drawn-values'

/** The inputs of a run, in order. Records new inputs, and performs those of a stored run again. */
export class Journal {
  readonly #cluster: Cluster
  readonly #connections: Connections
  readonly #inputs: RunInput[] = []

  constructor(cluster: Cluster, connections: Connections) {
    this.#cluster = cluster
    this.#connections = connections
  }

  get inputs(): readonly RunInput[] {
    return this.#inputs
  }

  /**
   * Appends an input to the journal just before it is performed. A replayed input keeps its
   * recorded time and `pending` counts.
   */
  record(input: UntimedInput | RunInput): void {
    const { now } = this.#cluster.sim
    if ('at' in input) this.#inputs.push(input)
    else if (isSpeed(input)) this.#inputs.push({ at: now, ...input })
    else {
      const pending = this.pending()
      const isIdle = pending.objects + pending.commands === 0
      const drawn = this.#cluster.stepStatuses && drawnValuesIn(input, this.#inputs, this.#cluster)
      this.#inputs.push({
        ...input,
        at: now + 1,
        ...(!isIdle && { pending }),
        ...(drawn && { drawn }),
      })
    }
  }

  /**
   * Performs a stored input; call it inside `sim.enter`. Returns the future result of an API
   * request, build or typed line, and undefined for any other input.
   */
  perform(input: UntimedInput): Future<unknown> | undefined {
    const cluster = this.#cluster
    if ('connection' in input) return void this.#connections.replay(input)
    if ('request' in input) return cluster.send(input.request)
    const { command, action } = input
    if (command.type === 'buildImage') return cluster.build(command)
    if (command.type === 'request') return void cluster.request(command.from, command.url)
    if (command.type !== 'typeLine') return void cluster.perform(command, action)
    const result = cluster.type(command)
    return typeof result === 'string' ? undefined : result
  }

  /**
   * Returns an identity for each shell or lab command that is still running: the id of its terminal
   * connection, or the `Future` of its result.
   */
  runningCommands(): readonly (number | object)[] {
    return [...this.#connections.busy, ...this.#cluster.actions.running]
  }

  /**
   * Counts the starting pods, rollouts, joining machines and running commands. The counts are
   * recorded with each input, so that restoring the run can delay the input until the cluster has
   * progressed as far.
   */
  pending(): Pending {
    const objects = this.#cluster.pendingObjects().length
    return { objects, commands: this.runningCommands().length }
  }
}
