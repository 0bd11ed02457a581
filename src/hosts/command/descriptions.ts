import fs from 'node:fs'
import path from 'node:path'
import { type Descriptions, setDescriptions } from '#engine/api/schema/descriptions'

/**
 * Reads the field descriptions that `kubectl explain` prints: `descriptions.json` next to the built
 * command, or the file in `KUBARIUM_DESCRIPTIONS` when the program runs from source.
 */
export function readDescriptions(): void {
  const file =
    process.env.KUBARIUM_DESCRIPTIONS ?? path.join(import.meta.dirname, 'descriptions.json')
  if (!fs.existsSync(file)) return
  setDescriptions(JSON.parse(fs.readFileSync(file, 'utf8')) as Descriptions)
}
