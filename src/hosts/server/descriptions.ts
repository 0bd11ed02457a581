import fs from 'node:fs'
import path from 'node:path'
import { type Descriptions, setDescriptionsLoader } from '../../api/machinery/descriptions'

/**
 * Lets `kubectl explain` describe fields: from the file beside the built command, or the one that was
 * made for a program that runs from its sources.
 */
export function readDescriptions(): void {
  const file =
    process.env.KUBARIUM_DESCRIPTIONS ?? path.join(import.meta.dirname, 'descriptions.json')
  setDescriptionsLoader(() =>
    fs.existsSync(file) ? (JSON.parse(fs.readFileSync(file, 'utf8')) as Descriptions) : undefined,
  )
}
