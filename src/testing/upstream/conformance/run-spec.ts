// Runs one spec of `e2e.test` against its own `kubarium serve`.
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import { createInterface } from 'node:readline'
import { findFailure, speedFor, suiteArguments } from './specs'

interface SpecRun {
  /** The path of `e2e.test`. */
  readonly suite: string
  /** Receives the kubeconfig, and both programs' output in the file `log`. */
  readonly directory: string
  readonly timeoutSeconds: number
}

const command = path.resolve(import.meta.dirname, '../../../../bin/kubarium.mjs')
/** The time for starting and cleaning up, beyond the spec's timeout. Then a process is killed. */
const graceSeconds = 120

/** Resolves to the spec's failure. Undefined if it passed. */
export async function runSpec(spec: string, run: SpecRun): Promise<string | undefined> {
  const { suite, directory, timeoutSeconds } = run
  const report = path.join(directory, 'report.json')
  fs.mkdirSync(directory, { recursive: true })
  const log = fs.openSync(path.join(directory, 'log'), 'w')
  const children: ChildProcess[] = []
  const start = (file: string, args: readonly string[], stdout: 'pipe' | number) => {
    const child = spawn(file, args, {
      cwd: directory,
      env: { ...process.env, XDG_CACHE_HOME: directory },
      stdio: ['ignore', stdout, log],
      timeout: (timeoutSeconds + graceSeconds) * 1000,
      killSignal: 'SIGKILL',
    })
    children.push(child)
    return child
  }
  const cleanUp = () => {
    process.off('exit', cleanUp)
    for (const child of children) child.kill('SIGKILL')
    fs.closeSync(log)
    // A report takes megabytes, because it lists every spec of the suite.
    fs.rmSync(report, { force: true })
  }
  process.on('exit', cleanUp)
  try {
    const serve = [command, 'serve', '--port=0', `--speed=${speedFor(spec)}`]
    const url = await readUrl(start(process.execPath, serve, 'pipe'))
    if (!url) return "the cluster didn't start"
    fs.writeFileSync(path.join(directory, 'kubeconfig'), formatKubeconfig(url))
    const [code, signal] = await once(
      start(suite, suiteArguments(spec, directory, timeoutSeconds), log),
      'exit',
    )
    const reports = fs.existsSync(report) ? JSON.parse(fs.readFileSync(report, 'utf8')) : []
    const exit = code === 0 ? undefined : `e2e.test ended with ${signal ?? code}`
    if (exit && reports.length === 0) return exit
    return findFailure(reports[0]?.SpecReports ?? []) ?? exit
  } finally {
    cleanUp()
  }
}

/** Reads the server's first line. Undefined unless the cluster is up. */
async function readUrl(server: ChildProcess): Promise<string | undefined> {
  const lines = createInterface(server.stdout!)
  const [line] = await Promise.race([once(lines, 'line'), once(lines, 'close')])
  return /is up: .* (http:\S+)$/.exec(line ?? '')?.[1]
}

const formatKubeconfig = (server: string) =>
  JSON.stringify({
    'current-context': 'lab',
    clusters: [{ name: 'lab', cluster: { server } }],
    users: [{ name: 'lab', user: {} }],
    contexts: [{ name: 'lab', context: { cluster: 'lab', user: 'lab' } }],
  })
