import type { FinalState, RestoreProblem } from '#engine/lab/runs/outcome'
import { encodeBase64 } from '#engine/std/base64'
import { textOf } from '#engine/std/bytes'
import type { Player } from '../player'
import { shellQuote, typeLine } from './play-and-wait'

/**
 * Writes the files of the home directory that are missing or differ. Returns a problem for each
 * file that still differs.
 */
export async function repairFiles(
  player: Player,
  { files, unread }: FinalState,
): Promise<RestoreProblem[]> {
  const problems: RestoreProblem[] = []
  for (const { path, mode, content } of files) {
    const isRestored = () => {
      const live = player.cluster.readHomeFile(path)
      return live !== undefined && live === (content ?? live)
    }
    if (content !== undefined && !isRestored()) {
      // A link has every typed line, so an unread text is written as the page writes it.
      if (unread?.files.includes(path))
        player.play({ command: { type: 'writeFile', path, text: textOf(content) } })
      const write = `mkdir -p "$(dirname "$file")" && echo ${encodeBase64(content)} | base64 -d > "$file"`
      const steps = [
        `file=~/${shellQuote(path)}`,
        ...(isRestored() ? [] : [write]),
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
