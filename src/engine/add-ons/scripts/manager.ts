import type { ApiClient } from '../../client/api-client'
import { candidateStopKey } from '../../client/causes'
import { EventRecorder } from '../../client/event-recorder'
import { candidateIdentity, LeaderElection } from '../../client/leader-election'
import type { ScriptReport } from '../../lab/inspections/scripts'
import type { PodProgramContext } from '../../node/runtime/pod-program'
import type { EventCause } from '../../sim/causes'
import { recordComponentGap } from '../../sim/notices'
import type { MachineProcess, ProcessEnv } from '../../sim/process'
import { Future, type Task, wait } from '../../sim/task'
import { refusedGap } from '../../std/gap'
import type { PortService } from '../../userland/net/network'
import { inClusterClient } from '../in-cluster/client'
import { Caches } from './caches'
import { ScriptController } from './controller'
import { ReconcileHistory } from './history'
import { type CallContext, callMethod } from './k8s'
import { ScriptLog } from './log'
import { parseOptions, type ScriptOptions, watchedResources } from './options'
import { runningScriptsMax, type ScriptRegistry } from './registry'
import { canCompileWebAssembly } from './sandbox/quickjs'
import { type K8sCall, mainPid, ScriptLoop } from './script'
import { CallError } from './values'
import { ScriptWriter } from './writer'

interface ClusterParts {
  readonly server: string
  readonly registry: ScriptRegistry
}

const methodNameLengthMax = 40
/** The browser's own error isn't quoted, because its text would make runs differ between browsers. */
const webAssemblyBlocked =
  "Scripts need WebAssembly, which is blocked here. Your script isn't the cause. The site's " +
  "Content-Security-Policy must allow 'wasm-unsafe-eval', and the browser must have WebAssembly on."

/** Kubebuilder's `healthz.Ping` checks, which pass as long as the process runs. */
const healthProbes: PortService = {
  name: 'controller',
  http: ({ path }) =>
    /^\/(healthz|readyz)\/?(\?|$)/.test(path)
      ? { status: 200, body: 'ok' }
      : { status: 404, body: '404 page not found\n' },
}

/**
 * The program of the image `kubarium.local/controller`: controller-runtime's `Manager`. It loads the
 * user's module, takes the Lease if asked to, and starts the controller.
 */
export class Manager implements MachineProcess {
  readonly #env: ProcessEnv
  readonly #context: PodProgramContext
  readonly #registry: ScriptRegistry
  readonly #options: ScriptOptions
  readonly #client: ApiClient
  readonly #log: ScriptLog
  readonly #history = new ReconcileHistory()
  readonly #api: Omit<CallContext, 'record' | 'chargeScan'>
  #digest: string | undefined
  #election: LeaderElection | undefined
  #controller: ScriptController | undefined

  constructor(env: ProcessEnv, context: PodProgramContext, { server, registry }: ClusterParts) {
    this.#env = env
    this.#context = context
    this.#registry = registry
    this.#options = parseOptions(context.args, context.container.workingDir)
    const pod = { kind: 'Pod', namespace: context.pod.namespace, name: context.pod.name }
    this.#client = inClusterClient(env, context, {
      server,
      pod,
      userAgent: `${this.#actor}/v0.0.0`,
    })
    this.#log = new ScriptLog(env.clock, context)
    const recorder = new EventRecorder(env, this.#client, this.#actor)
    recorder.onRejected = (message) => this.#log.error('Server rejected event', message)
    const usage = registry.usageOf(context.pod.uid)
    this.#api = {
      caches: new Caches(env, this.#client, this.#log),
      writer: new ScriptWriter(env.clock, this.#client, { log: this.#log, usage }),
      recorder,
      fieldManager: this.#actor,
      defaultNamespace: context.pod.namespace,
    }
  }

  /** The extension keeps a script from passing for a built-in component. */
  get #actor(): string {
    return `${this.#options.name}.js`
  }

  start(): void {
    this.#env.spawn(this.#run())
  }

  stop(): void {
    const { causes } = this.#env
    causes.addKey(candidateStopKey(this.#context.pod.name), causes.current)
    this.#env.exit(0)
  }

  *#run(): Task<void> {
    const env = this.#env
    const log = this.#log
    const { path, lease, probePort, error } = this.#options
    // The container isn't set up until the event that starts its program is over.
    yield* wait(env.clock.sleep(0, 'script.start'))
    if (!this.#registry.add(env.host.process(env.self.process)!, () => this.#report())) {
      const notice = `Kubarium runs at most ${runningScriptsMax} scripts at once. Scale one down.`
      return this.#fail(recordComponentGap(env, refusedGap('program', path, notice)))
    }
    if (error) return this.#fail(error)
    if (!canCompileWebAssembly()) return this.#fail(webAssemblyBlocked)
    if (probePort && !this.#context.network.listen(probePort, mainPid, healthProbes)) {
      return this.#fail(`listen tcp :${probePort}: bind: address already in use`)
    }
    const script = new ScriptLoop(env, this.#context, { log, call: (call) => this.#call(call) })
    this.#digest = script.digestOf(path)
    const loaded = yield* wait(script.run('load', path, `Loading ${path}`))
    const resources = 'error' in loaded ? loaded.error : watchedResources(loaded.value)
    if (typeof resources === 'string') return this.#fail(resources)
    if (lease) yield* this.#acquire(lease)
    const { caches } = this.#api
    const { sender } = this.#client
    const onSyncTimeout = (resource: string) =>
      this.#fail(
        `failed to wait for ${this.#options.name} caches to sync kind source: ${resource}: timed out waiting for cache to be synced for kind source: ${resource}`,
      )
    const history = this.#history
    this.#controller = new ScriptController(env, {
      script,
      caches,
      log,
      sender,
      history,
      onSyncTimeout,
    })
    yield* this.#controller.start(resources)
  }

  *#acquire(name: string): Task<void> {
    const { namespace, name: pod } = this.#context.pod
    const acquired = new Future<EventCause>()
    const title = 'Error retrieving lease lock'
    this.#election = new LeaderElection(this.#env, this.#client, {
      namespace,
      name,
      identity: candidateIdentity(this.#env, pod),
      onRefused: (message) => this.#log.error(title, message),
      onStartedLeading: () => acquired.resolve(this.#env.causes.current),
      onStoppedLeading: () => this.#fail('leader election lost'),
    })
    this.#log.info(`Attempting to acquire leader lease...\t${namespace}/${name}`)
    this.#election.start()
    this.#env.causes.current = yield* wait(acquired)
    this.#log.resolve(title)
    this.#log.info(`Successfully acquired lease\t${namespace}/${name}`)
  }

  *#call({ name, args, chargeScan }: K8sCall): Task<unknown> {
    const method = name.slice(0, methodNameLengthMax)
    const record = this.#history.addCall(method)
    try {
      const value = yield* callMethod({ ...this.#api, record, chargeScan }, method, args)
      record({ status: 'ok' })
      return value
    } catch (error) {
      if (error instanceof CallError) record({ status: error.reason || 'Error' })
      throw error
    }
  }

  #fail(text: string): void {
    this.#log.error('problem running manager', text)
    this.#env.exit(1)
  }

  #report(): ScriptReport {
    const { namespace, name: pod } = this.#context.pod
    const state = this.#election ? 'standby' : 'starting'
    return {
      namespace,
      pod,
      machine: this.#env.self.machine,
      path: this.#options.path,
      digest: this.#digest,
      actor: this.#actor,
      problems: this.#log.problems,
      ...this.#history.report(),
      ...(this.#controller?.report() ?? { state, watched: [], queue: [], queueLength: 0 }),
    }
  }
}
