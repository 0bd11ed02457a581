import fs from 'node:fs'
import path from 'node:path'
import { type Descriptions, setDescriptionsLoader } from '../../api/schema/descriptions'

/**
 * Registers a lazy loader for the field descriptions that `kubectl explain` prints. The loader
 * reads `descriptions.json` next to the built command, or the file in `KUBARIUM_DESCRIPTIONS` when
 * the program runs from source.
 */
export function registerDescriptionsLoader(): void {
  const file =
    process.env.KUBARIUM_DESCRIPTIONS ?? path.join(import.meta.dirname, 'descriptions.json')
  setDescriptionsLoader(() =>
    fs.existsSync(file) ? (JSON.parse(fs.readFileSync(file, 'utf8')) as Descriptions) : undefined,
  )
}
