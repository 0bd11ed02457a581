import type { HomeFile, RestoreProblem } from '../../../lab/runs/outcome'
import { encodeBase64 } from '../../../std/base64'
import type { Player } from '../player'
import { shellQuote, typeLine } from './play-and-wait'

/**
 * Writes the files of the home directory that are missing or differ. Returns a problem for each
 * file that still differs.
 */
export async function repairFiles(
  player: Player,
  storedFiles: readonly HomeFile[],
): Promise<RestoreProblem[]> {
  const problems: RestoreProblem[] = []
  for (const { path, mode, content } of storedFiles) {
    const isRestored = () => {
      const live = player.cluster.readHomeFile(path)
      return live !== undefined && live === (content ?? live)
    }
    if (content !== undefined && !isRestored()) {
      const bytes = encodeBase64(content)
      const steps = [
        `file=~/${shellQuote(path)}`,
        'mkdir -p "$(dirname "$file")"',
        `echo ${bytes} | base64 -d > "$file"`,
        `chmod ${mode.toString(8)} "$file"`,
      ]
      await typeLine(player, steps.join(' && '))
    }
    if (isRestored()) continue
    const why = content === undefined ? 'it was too large to store' : "it couldn't be written"
    problems.push({ what: `File ~/${path}`, why })
  }
  return problems
}
