// `npm run conformance`: runs Kubernetes' conformance specs, each on a new cluster.
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { parse } from 'yaml'
import { ensureBuilt } from '../../../tools/build/build.ts'
import { runSpec } from './run-spec'

const usage = `usage: npm run conformance -- E2E_TEST [--only REGEX] [--jobs 2] [--timeout 700] [--resume] [--list]
  E2E_TEST   Kubernetes' e2e.test; kubectl of the same version must be in PATH
  --only     run only the specs whose names match
  --jobs     the number of specs that run at once
  --timeout  seconds for each spec
  --resume   skip the specs that passed when they last ran on this engine version
  --list     print the specs' names, and run none`

const options = {
  only: { type: 'string', default: '' },
  jobs: { type: 'string', default: '2' },
  timeout: { type: 'string', default: '700' },
  resume: { type: 'boolean' },
  list: { type: 'boolean' },
  help: { type: 'boolean' },
} as const

function listSpecs(suite: string, only: RegExp): string[] {
  if (!fs.existsSync(suite)) throw new Error(`${suite} doesn't exist\n${usage}`)
  const listed = parse(execFileSync(suite, ['--list-conformance-tests'], { encoding: 'utf8' }))
  if (!Array.isArray(listed)) throw new Error(`${suite} lists no specs: is it e2e.test?`)
  const specs = listed.map(({ codename }) => String(codename)).filter((name) => only.test(name))
  if (specs.length === 0) throw new Error(`no spec matches ${only}: see --list`)
  return specs
}

function directoryOf(spec: string): string {
  const id = createHash('sha256').update(spec).digest('hex').slice(0, 8)
  return path.resolve(`.cache/conformance/${process.env.KUBARIUM_ENGINE}/${id}`)
}

const passFileOf = (spec: string) => path.join(directoryOf(spec), 'passed')
const hasPassed = (spec: string) => fs.existsSync(passFileOf(spec))

async function main(): Promise<void> {
  const { values: flags, positionals } = parseArgs({ options, allowPositionals: true })
  if (flags.help) return console.log(usage)
  const areCounts = [flags.jobs, flags.timeout].every((text) => /^[1-9]\d{0,4}$/.test(text))
  if (positionals.length !== 1 || !areCounts) throw new Error(usage)
  const suite = path.resolve(process.env.INIT_CWD ?? '.', positionals[0]!)
  const specs = listSpecs(suite, new RegExp(flags.only))
  if (flags.list) return console.log(specs.join('\n'))
  await ensureBuilt('command')
  const queue = specs.filter((spec) => !(flags.resume && hasPassed(spec)))
  console.log(`Running ${queue.length} of ${specs.length} specs`)
  const work = async () => {
    for (let spec = queue.shift(); spec; spec = queue.shift()) {
      const directory = directoryOf(spec)
      await fs.promises.rm(directory, { recursive: true, force: true })
      const failure = await runSpec(spec, {
        suite,
        directory,
        timeoutSeconds: Number(flags.timeout),
      })
      if (!failure) fs.writeFileSync(passFileOf(spec), `${spec}\n`)
      console.log(failure ? `FAIL ${spec}\n     ${failure}\n     ${directory}/log` : `ok   ${spec}`)
    }
  }
  await Promise.all(Array.from({ length: Number(flags.jobs) }, work))
  const passed = specs.filter(hasPassed).length
  console.log(`${passed} passed, ${specs.length - passed} failed`)
  process.exitCode = passed === specs.length ? 0 : 1
}

// A signal's default action would skip the `exit` listeners, which kill the child processes.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit(1))
await main().catch((error: Error) => {
  console.error(error.message)
  process.exit(1)
})
