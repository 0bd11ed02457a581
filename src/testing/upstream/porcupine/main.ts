// `npm run porcupine`: checks a directory of Jepsen etcd histories for linearizability, and
// compares the verdicts with the expected ones.
import fs from 'node:fs'
import { checkDirectory } from './check-directory'

const budgetMs = 60_000

function main([directory]: readonly string[]): number {
  if (directory === undefined || !fs.existsSync(directory)) {
    console.error('usage: npm run porcupine -- DIR   (etcd_*.log and EXPECTED.tsv)')
    return 1
  }
  const results = checkDirectory(directory, budgetMs)
  for (const { file, result, expected, isCorrect, ms } of results) {
    const note = isCorrect ? '' : `, expected ${expected ?? 'a verdict'}`
    console.log(`${isCorrect ? 'ok  ' : 'FAIL'} ${file}: ${result}${note} (${ms} ms)`)
  }
  const wrong = results.filter(({ isCorrect }) => !isCorrect).length
  console.log(
    `${results.length - wrong} correct, ${wrong} incorrect of ${results.length} histories`,
  )
  return results.length > 0 && wrong === 0 ? 0 : 1
}

process.exitCode = main(process.argv.slice(2))
