// The arguments and the reports of `e2e.test`, Kubernetes' Ginkgo suite.
import path from 'node:path'

/** The specs that race with the cluster's timers, and so need its clock at 1×. */
const wallClockSpecs = [
  'update/patch PodDisruptionBudget status',
  'Pod Generation',
  'Scaling should happen in predictable order',
  'failing subpath expansion',
  'should *not* be restarted with a exec',
]

export const speedFor = (spec: string): number =>
  wallClockSpecs.some((part) => spec.includes(part)) ? 1 : 10

/** Returns the arguments that run one spec, with the files in `directory`. */
export function suiteArguments(spec: string, directory: string, timeoutSeconds: number): string[] {
  return [
    `--kubeconfig=${path.join(directory, 'kubeconfig')}`,
    '--provider=skeleton',
    '--disable-log-dump',
    '--allowed-not-ready-nodes=-1',
    '--e2e-verify-service-account=false',
    `--e2e-output-dir=${directory}`,
    `--ginkgo.focus=${spec.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')}$`,
    `--ginkgo.timeout=${timeoutSeconds}s`,
    `--ginkgo.json-report=${path.join(directory, 'report.json')}`,
    '--ginkgo.grace-period=5s',
    '--ginkgo.no-color',
    '--ginkgo.silence-skips',
    '--ginkgo.v',
  ]
}

/** Ginkgo's `types.SpecReport`. The suite's setup and every unselected spec have one too. */
interface SpecReport {
  readonly LeafNodeType: string
  readonly State: string
  readonly Failure?: { readonly Message: string }
}

/** Returns why a run's spec didn't pass, in one line. Undefined if it ran and passed. */
export function findFailure(reports: readonly SpecReport[]): string | undefined {
  const ran = reports.filter(({ State, Failure }) => Failure || !/skipped|pending/.test(State))
  const failed = ran.find(({ State }) => State !== 'passed')
  if (failed)
    return `${failed.State}: ${failed.Failure?.Message}`.replace(/\s+/g, ' ').slice(0, 200)
  return ran.some(({ LeafNodeType }) => LeafNodeType === 'It') ? undefined : "the spec didn't run"
}
