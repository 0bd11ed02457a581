// `npm run api-data`: generates src/engine/api/data. See docs/develop/upgrading-kubernetes.md.
import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { RawApiClient } from '#hosts/command/attach/api-client'
import { loadContext } from '#hosts/command/attach/context'
import { ContextCredentials } from '#hosts/command/attach/credentials'
import type { Get } from './cluster'
import { dataDirectory, mergeAdditions } from './files'
import { generate } from './generate'

const usage = `usage: npm run api-data -- [--source DIR] [--kubeconfig FILE [--context NAME]] [--out DIR]
  --source      a Kubernetes checkout, for the schema and the protobuf table
  --kubeconfig  a new cluster, for discovery and the bootstrap objects; sends only GET requests
  --out         write here instead of src/engine/api/data, and accept any version
Without inputs, it only merges src/engine/api/data/additions into the generated files.`

function connect(kubeconfig: string, context: string | undefined): Get {
  const load = () => loadContext([kubeconfig], context)
  const credentials = new ContextCredentials(load(), load)
  const client = new RawApiClient({ credentials, userAgent: 'kubarium-api-data' })
  return async <Body>(path: string) => {
    const { status, body } = await client.send({ method: 'GET', path })
    if (status === 200) return body as Body
    throw new Error(`GET ${credentials.server}${path}: ${(body as Error).message}`)
  }
}

async function main(): Promise<void> {
  const text = { type: 'string' } as const
  const { values: flags } = parseArgs({
    options: {
      source: text,
      kubeconfig: text,
      context: text,
      out: text,
      help: { type: 'boolean' },
    },
  })
  if (flags.help) return console.log(usage)
  if (Object.values(flags).includes('') || (flags.context && !flags.kubeconfig))
    throw new Error(usage)
  process.chdir(process.env.INIT_CWD ?? '.')
  const { source, kubeconfig } = flags
  const out = path.resolve(flags.out ?? dataDirectory)
  const get = kubeconfig ? connect(kubeconfig, flags.context) : undefined
  const allowsAnyVersion = out !== dataDirectory
  const files = source || get ? await generate({ source, get, allowsAnyVersion }) : mergeAdditions()
  fs.mkdirSync(out, { recursive: true })
  for (const [name, content] of Object.entries(files))
    fs.writeFileSync(path.join(out, name), content)
  if (out === dataDirectory)
    execFileSync(process.execPath, [`${out}/../../tools/generators/generate-types.mjs`])
  console.log(`Wrote ${Object.keys(files).join(', ')} to ${out}`)
}

await main().catch((error: Error) => {
  console.error(error.message)
  process.exitCode = 1
})
