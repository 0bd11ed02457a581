// `npm run type -- LINE …` runs command lines in order on a new cluster's workstation, and prints
// their output. `--workers N` sets the number of workers (default 1), and a line such as `@5s`
// advances virtual time. `--preset`, `--allow-downloads` and `--mirror PREFIX=URL` are those of `serve`.

import { parseGoDuration } from '#engine/std/go-duration'
import { specFromFlags } from '#hosts/command/cluster-flags'
import { parseArguments } from '#hosts/command/command-line'
import { readDescriptions } from '#hosts/command/descriptions'
import { downloadFlags, parseDownloadPolicy } from '#hosts/command/download/flags'
import { nodeDownloader } from '#hosts/command/download/node-downloader'
import { scenario } from '../scenario/scenario'
import { typeWithDownloads } from './workstation'

const { values, positionals: lines } = parseArguments(process.argv.slice(2), {
  workers: { type: 'string' },
  preset: { type: 'string' },
  ...downloadFlags,
})
const download = nodeDownloader(parseDownloadPolicy(values))
readDescriptions()
const lab = scenario(
  values.preset ? specFromFlags(values) : { workers: Number(values.workers ?? 1) },
)
lab.boot()
void lab.cluster.results
for (const line of lines) {
  process.stdout.write(`$ ${line}\n`)
  if (line.startsWith('@')) {
    lab.advance(Number(parseGoDuration(line.slice(1))))
    continue
  }
  const { stdout, stderr, exitCode } = await typeWithDownloads(lab, line, download)
  process.stdout.write(stdout)
  process.stderr.write(stderr)
  if (exitCode !== 0) process.stdout.write(`[exit code ${exitCode}]\n`)
}
