// A cluster in which a user applies one file, and takes the remedies that Add relies on.
import { ok } from 'node:assert/strict'
import type { KubeObject, ResourceRef } from '#engine/api/object'
import { apiVersionOf } from '#engine/api/object'
import * as resources from '#engine/api/resources'
import { findObstacles } from '#engine/import-export/remedies/find-obstacles'
import type { Entry } from '#engine/lab/diagnosis/diagnosis'
import { formatDiagnosis } from '#engine/lab/diagnosis/text'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import { minutes, seconds } from '#engine/sim/time'
import { LIVE_KINDS } from '#manifest/additions/offers'
import { appStateOf } from '../fixtures/fix-all'
import { type Scenario, scenario } from '../scenario/scenario'
import { workstationAt } from '../workstation/workstation'

const applyLine = 'kubectl apply -f app.yaml'
const allowedRemedies = [
  'Run a stand-in',
  'Install MetalLB',
  'Install ingress-nginx',
  'Create class',
]
const liveRefs = (Object.values(resources) as ResourceRef[]).filter(({ kind }) =>
  LIVE_KINDS.includes(kind),
)

export class RunningApp {
  readonly cluster: Scenario
  readonly #remedied = new Set<string>()

  constructor(spec: Partial<ClusterSpec>) {
    this.cluster = scenario(spec, { freezes: false })
    this.cluster.boot()
  }

  liveObjects(): readonly KubeObject[] {
    return liveRefs
      .filter(({ group }) => this.cluster.spec.ingress || !group.startsWith('gateway.'))
      .flatMap((ref) =>
        this.cluster
          .list(ref)
          .map((one) => ({ ...one, apiVersion: apiVersionOf(ref), kind: ref.kind })),
      )
  }

  /** Applies the text, and returns whether the API server has accepted all of it. */
  canApply(text: string): boolean {
    this.cluster.perform({ type: 'writeFile', path: 'app.yaml', text })
    return workstationAt(this.cluster).type(applyLine).exitCode === 0
  }

  /** Deletes the objects of the text that was applied last, with their claims. */
  remove(): void {
    this.#run('kubectl delete -f app.yaml --ignore-not-found --cascade=foreground')
    this.#run('kubectl delete pvc --all')
  }

  /** Applies the text. `fixed` are the objects that additions have said must be created again. */
  apply(text: string, fixed: readonly KubeObject[]): void {
    if (this.canApply(text)) return
    for (const { kind, metadata } of fixed)
      this.#run(
        `kubectl delete ${kind} ${metadata.name} -n ${metadata.namespace} --cascade=foreground`,
      )
    this.#run(applyLine)
  }

  /** Waits until the app's entries are ok, and takes remedies meanwhile. Throws only if it must work. */
  settle(mustWork: boolean): void {
    const { cluster } = this
    const deadline = cluster.now + minutes(mustWork ? 8 : 2)
    for (;;) {
      cluster.advance(seconds(5))
      const entries = cluster.cluster.diagnose().entries.filter(({ object }) => object)
      const open = entries.filter((entry) => !isDone(entry))
      const hasRemedied = entries.some(({ cause }) => cause) && this.#takeRemedies()
      if (open.length === 0 && !hasRemedied) return
      if (!mustWork && cluster.now >= deadline) return
      ok(cluster.now < deadline, formatDiagnosis({ entries: open }, cluster.now))
    }
  }

  #takeRemedies(): boolean {
    const remedies = findObstacles(appStateOf(this.cluster)).filter(
      ({ id, remedy }) => allowedRemedies.includes(remedy?.label ?? '') && !this.#remedied.has(id),
    )
    for (const { id, remedy } of remedies) {
      this.#remedied.add(id)
      for (const line of remedy?.lines ?? []) this.#run(line)
    }
    return remedies.length > 0
  }

  #run(line: string): void {
    const { exitCode, stderr } = workstationAt(this.cluster).type(line)
    ok(exitCode === 0, `${line}: ${stderr}`)
  }
}

const isDone = ({ state }: Entry): boolean => state === 'ok'
